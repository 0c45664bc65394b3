package io.pgbaton.operations.apply;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tries the logins and pool addresses that a cluster file changes. This host may lack a password, a
 * route or a line in {@code pg_hba.conf}, so a new value is refused only if it fails where the old
 * one works.
 *
 * @param nodes the identified addresses of the nodes, the primary first
 */
record AccessCheck(ClusterSpec before, ClusterSpec next, List<NodeAddress> nodes) {

    /**
     * One changed value.
     *
     * @param attempt returns an attempt that uses the value from the given cluster file
     */
    private record Changed(String key, Function<ClusterSpec, AccessAttempt> attempt) {}

    /** Returns whether there is anything to try. */
    boolean isNeeded() {
        return !changes().isEmpty();
    }

    /** Adds the results to a report, at most one objection and one note for each value. */
    ServerReport run(NodeDialer dialer, ServerReport report) {
        Map<String, String> objections = new LinkedHashMap<>();
        Map<String, String> notes = new LinkedHashMap<>();
        for (Changed change : changes()) {
            NodeException failure =
                    objections.containsKey(change.key())
                            ? null
                            : change.attempt().apply(next).failure(dialer);
            if (failure == null) {
                continue;
            }
            if (failure.kind() != NodeException.Kind.NOT_DIALLED
                    && change.attempt().apply(before).failure(dialer) == null) {
                objections.put(
                        change.key(),
                        "%s: the new value fails (%s), and the current one works. Correct it, or change the server first"
                                .formatted(change.key(), failure.getMessage()));
            } else {
                notes.putIfAbsent(
                        change.key(),
                        "%s could not be checked from this host: %s"
                                .formatted(change.key(), failure.getMessage()));
            }
        }
        return new ServerReport(
                Stream.concat(report.objections().stream(), objections.values().stream()).toList(),
                Stream.concat(report.notes().stream(), notes.values().stream()).toList(),
                report.unchecked(),
                report.trust());
    }

    private List<Changed> changes() {
        List<Changed> changes = new ArrayList<>();
        nodeLogins(changes, "control", spec -> spec.credentials().control());
        nodeLogins(changes, "monitor", spec -> spec.credentials().monitor());
        if (differs(spec -> spec.credentials().replication())) {
            replicationLogins(changes);
        }
        if (differs(AccessCheck::roleNames)) {
            changes.add(
                    new Changed(
                            "the privileges of spec.credentials",
                            spec -> AccessAttempt.privileges(nodes.getFirst(), spec)));
        }
        next.pools().stream()
                .map(ClusterSpec.Pool::name)
                .filter(name -> before.pool(name).isPresent())
                .forEach(name -> pool(changes, name));
        return changes;
    }

    private void nodeLogins(
            List<Changed> changes, String name, Function<ClusterSpec, ClusterSpec.Role> role) {
        if (differs(role)) {
            for (NodeAddress node : nodes) {
                changes.add(
                        new Changed(
                                "spec.credentials." + name,
                                spec ->
                                        AccessAttempt.login(
                                                node, role.apply(spec), ControlSession.DATABASE)));
            }
        }
    }

    /** Tests each pair of nodes, because any standby may become the primary. */
    private void replicationLogins(List<Changed> changes) {
        List<String> names =
                nodes.stream()
                        .map(NodeAddress::node)
                        .filter(name -> before.node(name).isPresent())
                        .toList();
        for (String source : names) {
            for (String target : names) {
                if (!source.equals(target)) {
                    changes.add(
                            new Changed(
                                    "spec.credentials.replication",
                                    spec -> AccessAttempt.replication(source, target, spec)));
                }
            }
        }
    }

    private void pool(List<Changed> changes, String name) {
        Function<ClusterSpec, ClusterSpec.Pool> pool = spec -> spec.pool(name).orElseThrow();
        if (differs(pool.andThen(ClusterSpec.Pool::endpoint))) {
            changes.add(
                    new Changed(
                            "the address of pool " + name,
                            spec -> AccessAttempt.ping(pool.apply(spec), spec)));
            return;
        }
        if (differs(spec -> Optional.ofNullable(pool.apply(spec).credentials()))) {
            changes.add(
                    new Changed(
                            "the credentials of pool " + name,
                            spec -> AccessAttempt.admin(pool.apply(spec))));
        }
        if (differs(spec -> spec.credentials().monitor())) {
            changes.add(
                    new Changed(
                            "spec.credentials.monitor through pool " + name,
                            spec -> AccessAttempt.throughPool(pool.apply(spec), spec)));
        }
    }

    private boolean differs(Function<ClusterSpec, ?> value) {
        return !value.apply(before).equals(value.apply(next));
    }

    private static List<String> roleNames(ClusterSpec spec) {
        ClusterSpec.Credentials roles = spec.credentials();
        return List.of(roles.control().user(), roles.monitor().user(), roles.replication().user());
    }
}
