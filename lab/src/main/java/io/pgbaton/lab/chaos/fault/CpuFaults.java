package io.pgbaton.lab.chaos.fault;

import java.time.Duration;
import java.util.List;

/** Faults that leave hosts too little CPU time, although they keep answering. */
final class CpuFaults {

    private CpuFaults() {}

    static Fault primary(PlannedFault planned, ClusterRoles roles) {
        return starve(
                roles, roles.primary(), List.of(roles.primary()), 20 + planned.oneOf(80), 500);
    }

    static Fault monitors(PlannedFault planned, ClusterRoles roles) {
        return starve(
                roles, "all health-monitors", roles.monitors(), 50, 500 + planned.oneOf(3000));
    }

    /** Returns a fault that starves all hosts at the same moments, except for Kafka's. */
    static Fault machine(PlannedFault planned, ClusterRoles roles) {
        List<String> hosts =
                roles.lab().hosts().stream().filter(host -> !host.startsWith("kafka")).toList();
        return starve(roles, "all hosts", hosts, 100 + planned.oneOf(100), 700);
    }

    private static Fault starve(
            ClusterRoles roles, String name, List<String> hosts, int running, int period) {
        Starvation starvation =
                new Starvation(
                        roles.lab(), hosts, Duration.ofMillis(running), Duration.ofMillis(period));
        return Fault.of(
                "%s, running %d of %d ms".formatted(name, running, period),
                starvation::start,
                starvation::close);
    }
}
