package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Faults that kill, freeze or shift the clock of servers other than PostgreSQL. */
final class ServiceFaults {
    /** The probability that a coordinator fault targets the decider. */
    private static final double DECIDER_PROBABILITY = 0.7;

    private static final List<Duration> STEPS =
            List.of(
                    Duration.ofSeconds(-2),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(-10),
                    Duration.ofHours(1));

    private ServiceFaults() {}

    /** Returns a fault that kills the given number of etcd members, starting at a random one. */
    static Fault etcd(PlannedFault planned, ClusterRoles roles, int count) {
        Lab lab = roles.lab();
        List<String> members = some(lab.plan().etcdNames(), planned.pick(), count);
        return Fault.of(
                        String.join(", ", members),
                        () -> members.forEach(lab::kill),
                        () -> members.parallelStream().forEach(lab::start))
                .losing("one more etcd member", count == 1);
    }

    static Fault kafka(ClusterRoles roles) {
        return kill(roles, FaultTarget.KAFKA, List.of("kafka1"));
    }

    static Fault killCoordinator(PlannedFault planned, ClusterRoles roles) {
        return kill(roles, FaultTarget.COORDINATOR, List.of(coordinator(planned, roles)))
                .losing("a failover-coordinator", true);
    }

    static Fault freezeCoordinator(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String victim = coordinator(planned, roles);
        return Fault.of(victim, () -> lab.freeze(victim), () -> lab.thaw(victim));
    }

    /** Returns a fault that kills one health-monitor or a majority of them. */
    static Fault monitors(PlannedFault planned, ClusterRoles roles) {
        return kill(
                roles,
                FaultTarget.MONITOR,
                some(roles.monitors(), planned.pick(), planned.chance(0.5) ? 1 : 2));
    }

    static Fault pgbouncer(ClusterRoles roles) {
        Lab lab = roles.lab();
        String host = lab.pgbouncer().host();
        return Fault.of(
                host,
                () -> {
                    lab.kill(host);
                    lab.start(host);
                },
                () -> {});
    }

    /** Returns a fault that shifts a coordinator's clock, and corrects it on removal. */
    static Fault clock(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String victim = coordinator(planned, roles);
        Duration step = STEPS.get(planned.oneOf(STEPS.size()));
        ClockStep clock = new ClockStep(lab, victim);
        return Fault.of(
                "%s by %s".formatted(victim, step),
                () -> clock.set(step),
                () -> clock.set(Duration.ZERO));
    }

    /**
     * Returns a fault that kills hosts. The first host restarts in the background and may not be
     * ready for the next round; the others are.
     */
    private static Fault kill(ClusterRoles roles, FaultTarget target, List<String> hosts) {
        Lab lab = roles.lab();
        return Fault.of(
                String.join(", ", hosts),
                () -> hosts.forEach(lab::kill),
                () -> {
                    roles.pendingStarts().begin(target, () -> lab.start(hosts.getFirst()));
                    hosts.stream().skip(1).forEach(lab::start);
                });
    }

    private static String coordinator(PlannedFault planned, ClusterRoles roles) {
        List<String> all = roles.coordinators();
        return planned.chance(DECIDER_PROBABILITY) || all.size() == 1
                ? all.getFirst()
                : all.get(1 + planned.oneOf(all.size() - 1));
    }

    private static List<String> some(List<String> all, int pick, int count) {
        List<String> some = new ArrayList<>();
        for (int i = 0; i < Math.min(count, all.size()); i++) {
            some.add(all.get((pick + i) % all.size()));
        }
        return some;
    }
}
