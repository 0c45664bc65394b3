package io.pgbaton.operations.apply;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tries the logins and pool addresses that a cluster file changes. This host may lack a password, a
 * route or a line in {@code pg_hba.conf}, so a new value is refused only if it fails where the old
 * one works.
 *
 * @param primary the identified address of the primary
 */
record AccessCheck(ClusterSpec before, ClusterSpec next, NodeAddress primary) {

    /** One attempt to connect. */
    @FunctionalInterface
    private interface Attempt {
        void run(NodeDialer dialer) throws NodeException;
    }

    /** One changed value, with an attempt for the old value and one for the new. */
    private record Changed(String key, Attempt old, Attempt fresh) {}

    /** Returns whether there is anything to try. */
    boolean isNeeded() {
        return !changes().isEmpty();
    }

    /** Adds the results to a report. */
    ServerReport run(NodeDialer dialer, ServerReport report) {
        List<String> objections = new ArrayList<>(report.objections());
        List<String> notes = new ArrayList<>(report.notes());
        for (Changed change : changes()) {
            NodeException failure = failure(dialer, change.fresh());
            if (failure == null) {
                continue;
            }
            if (failure.kind() != NodeException.Kind.NOT_DIALLED
                    && failure(dialer, change.old()) == null) {
                objections.add(
                        "%s: the new value fails (%s), and the current one works. Correct it, or change the server first"
                                .formatted(change.key(), failure.getMessage()));
            } else {
                notes.add(
                        "%s could not be checked from this host: %s"
                                .formatted(change.key(), failure.getMessage()));
            }
        }
        return new ServerReport(objections, notes, report.unchecked(), report.trust());
    }

    private List<Changed> changes() {
        List<Changed> changes = new ArrayList<>();
        login(changes, "control", before.credentials().control(), next.credentials().control());
        login(changes, "monitor", before.credentials().monitor(), next.credentials().monitor());
        for (ClusterSpec.Pool pool : next.pools()) {
            before.pool(pool.name())
                    .filter(old -> !old.endpoint().equals(pool.endpoint()))
                    .ifPresent(
                            old ->
                                    changes.add(
                                            new Changed(
                                                    "the address of pool " + pool.name(),
                                                    ping(old),
                                                    ping(pool))));
        }
        return changes;
    }

    private void login(
            List<Changed> changes, String name, ClusterSpec.Role old, ClusterSpec.Role fresh) {
        if (!old.equals(fresh)) {
            changes.add(new Changed("spec.credentials." + name, login(old), login(fresh)));
        }
    }

    private Attempt login(ClusterSpec.Role role) {
        return dialer ->
                dialer.connect(
                                primary,
                                Login.readOnly(role, ControlSession.DATABASE),
                                ServerCheck.TIMEOUT)
                        .close();
    }

    private Attempt ping(ClusterSpec.Pool pool) {
        return dialer ->
                dialer.ping(
                        new NodeAddress(pool.name(), pool.host(), pool.port()),
                        Login.readOnly(next.credentials().monitor(), ControlSession.DATABASE),
                        ServerCheck.TIMEOUT);
    }

    private static @Nullable NodeException failure(NodeDialer dialer, Attempt attempt) {
        try {
            attempt.run(dialer);
            return null;
        } catch (NodeException e) {
            return e;
        }
    }
}
