package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Fences an old primary that still responds: raises its promise, prevents it from acknowledging
 * commits, makes new transactions read-only, and <em>terminates</em> its clients. Queries are never
 * canceled, because a canceled wait for a synchronous standby is reported to the client as a
 * successful commit.
 */
public final class SqlFence {

    private final NodeAccess access;

    public SqlFence(NodeAccess access) {
        this.access = access;
    }

    /**
     * Fences a node unless it is a standby.
     *
     * @param wanted checked before each step; fencing stops when it returns false
     * @return whether the node was fenced; false for a standby, or if fencing was stopped
     */
    public boolean fence(String node, BooleanSupplier wanted) throws NodeException {
        try (ControlSession control = access.openControl(node)) {
            if (control.execute("select pg_is_in_recovery()").isTrue()) {
                return false;
            }
            String names = StandbyNames.fenced(access.promise().epoch()).value();
            Step terminate = () -> control.execute("select pgbaton.terminate_clients()");
            List<Step> steps =
                    List.of(
                            control::raisePromise,
                            () -> control.set("synchronous_standby_names", names),
                            control::reload,
                            // PgBouncer 1.26 would keep the next setting for a client (decision
                            // 0171).
                            terminate,
                            () -> control.set("default_transaction_read_only", "on"),
                            control::reload,
                            terminate);
            for (Step step : steps) {
                if (!wanted.getAsBoolean()) {
                    return false;
                }
                step.run();
            }
            return true;
        }
    }

    @FunctionalInterface
    private interface Step {
        void run() throws NodeException;
    }
}
