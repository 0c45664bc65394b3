package io.pgbaton.cli;

import io.pgbaton.cluster.store.Store;
import java.time.Instant;
import java.util.concurrent.Callable;

/**
 * A command that operates on one cluster: the one that {@code --cluster} names, or the only one in
 * etcd.
 */
public abstract class ClusterCommand implements Callable<Integer> {

    private final Pgbaton root;

    protected ClusterCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public final Integer call() {
        check();
        try (Store store = root.store()) {
            return run(store, root.cluster(store));
        }
    }

    protected final Pgbaton top() {
        return root;
    }

    /** Returns the current time of the clock that timestamps requests. */
    protected final Instant now() {
        return root.external().clock().instant();
    }

    /**
     * Validates the combination of options, before any connection is opened.
     *
     * @throws UsageException if the options conflict
     */
    protected void check() {}

    /**
     * Runs the command on the cluster.
     *
     * @return the exit status
     */
    protected abstract int run(Store store, String cluster);
}
