package io.pgbaton.cli;

import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.cli.gateway.GatewayOperations;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationWait;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A command that works both directly on etcd and through a gateway, with the same output. */
public abstract class OperationCommand implements Callable<Integer> {

    private final Pgbaton root;

    protected OperationCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public final Integer call() {
        check();
        Optional<GatewayClient> selected = root.gateway();
        if (selected.isPresent()) {
            try (GatewayClient gateway = selected.get()) {
                return run(new GatewayOperations(gateway, cluster(gateway)));
            }
        }
        try (Store store = root.store()) {
            return run(store, cluster(store));
        }
    }

    protected final Pgbaton top() {
        return root;
    }

    /** Returns the current time of the clock that timestamps requests. */
    protected final Instant now() {
        return root.external().clock().instant();
    }

    /** Returns a helper that requests operations and waits for them. */
    protected final OperationWait waiting(ClusterOperations operations) {
        return new OperationWait(operations, this::now, root.external()::sleep);
    }

    /**
     * Validates the combination of options, before any connection is opened.
     *
     * @throws UsageException if the options conflict
     */
    protected void check() {}

    /** Returns the cluster to work on through a gateway. */
    protected String cluster(GatewayClient gateway) {
        return gateway.cluster(root.namedCluster());
    }

    /** Returns the cluster to work on in etcd. */
    protected String cluster(Store store) {
        return root.cluster(store);
    }

    /** Runs the command directly on etcd, and returns the exit status. */
    protected int run(Store store, String cluster) {
        return run(new EtcdOperations(store, cluster, this::now));
    }

    /** Runs the command, and returns the exit status. */
    protected abstract int run(ClusterOperations operations);
}
