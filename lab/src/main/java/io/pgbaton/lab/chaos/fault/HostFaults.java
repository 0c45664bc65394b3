package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.util.List;

/** Faults that kill, freeze or disconnect whole database hosts. */
final class HostFaults {
    /** Slightly longer than {@code durability.shrinkAfter} in the lab's cluster file. */
    private static final Duration SHRUNK = Duration.ofSeconds(13);

    private HostFaults() {}

    static Fault kill(ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.kill(node), () -> lab.restart(node));
    }

    static Fault freeze(ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.freeze(node), () -> lab.thaw(node));
    }

    static Fault vanish(ClusterRoles roles) {
        Lab lab = roles.lab();
        String node = roles.primary();
        return new Fault(node, List.of(node), () -> lab.cut(node), () -> lab.heal(node));
    }

    /**
     * Returns a fault that kills a standby and then the primary, either soon after or once the
     * quorum rule has had time to shrink.
     */
    static Fault standbyFirst(PlannedFault planned, ClusterRoles roles) {
        Lab lab = roles.lab();
        String primary = roles.primary();
        String standby = roles.standbys().get(planned.oneOf(roles.standbys().size()));
        Duration between =
                planned.chance(0.25) ? SHRUNK : Duration.ofMillis(100 + planned.oneOf(2000));
        return new Fault(
                standby + ", " + primary + " " + between.toMillis() + " ms later",
                List.of(standby, primary),
                () -> {
                    lab.kill(standby);
                    pause(between);
                    lab.kill(primary);
                },
                () -> {
                    lab.restart(primary);
                    lab.restart(standby);
                });
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted in the middle of a fault", "Run it again.", e);
        }
    }
}
