package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.distance.Distance;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Faults that cut or slow down the network between hosts. */
final class LinkFaults {
    private static final int MIN_MS = 30;
    private static final int MAX_MS = 150;
    private static final String END_STREAM =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_wal_receiver;\n";

    private LinkFaults() {}

    static Fault cutFromStandbys(ClusterRoles roles) {
        return cut(
                roles,
                roles.standbys(),
                Stream.concat(Stream.of(roles.primary()), roles.standbys().stream()).toList());
    }

    static Fault cutFromMonitors(ClusterRoles roles) {
        return cut(roles, roles.monitors(), List.of(roles.primary()));
    }

    /** Returns a fault that delays the standbys' replication connections in both directions. */
    static Fault slow(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        PostgresServer primary = lab.node(roles.primary());
        Duration delay = Duration.ofMillis(MIN_MS + planned.oneOf(MAX_MS - MIN_MS + 1));
        Distance distance = lab.distance();
        distance.open(delay);
        List<String> standbys = roles.standbys();
        return Fault.of(
                "%s to its standbys, %d ms".formatted(primary.name(), delay.toMillis()),
                () -> {
                    distance.lead(standbys, primary.address());
                    // Force the reconnect from the standby, because another fault may have killed
                    // the primary.
                    standbys.forEach(node -> lab.node(node).asSuperuser(END_STREAM));
                },
                distance::close);
    }

    private static Fault cut(ClusterRoles roles, List<String> senders, List<String> nodes) {
        Lab lab = roles.lab();
        String primary = roles.primary();
        return new Fault(
                primary + " from " + String.join(", ", senders),
                nodes,
                () -> senders.forEach(sender -> lab.cutBetween(sender, primary)),
                () -> senders.forEach(sender -> lab.healBetween(sender, primary)));
    }
}
