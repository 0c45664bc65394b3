package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.server.ServiceKind;
import java.util.Optional;

/** Creates injectable faults from planned ones. */
public final class Faults {
    private Faults() {}

    /**
     * Returns the reason why faults of this kind cannot be injected into this lab, or empty if they
     * can.
     */
    public static Optional<String> obstacle(FaultKind kind, Lab lab) {
        if (kind == FaultKind.DISK_FULL && lab.plan().has(LabPlan.Extra.BUSY)) {
            return Optional.of("a busy lab's nodes do not fit on the small disks that are filled");
        }
        return kind == FaultKind.CLOCK_STEP && lab.runsNative(ServiceKind.FAILOVER_COORDINATOR)
                ? Optional.of(
                        "the coordinators are native executables, and only a JVM's clock can be set")
                : Optional.empty();
    }

    /**
     * Creates a fault for the hosts that currently have the targeted roles, without injecting it.
     */
    public static Fault aim(PlannedFault planned, ClusterRoles roles) {
        return switch (planned.kind()) {
            case HOST_KILL -> HostFaults.kill(roles);
            case HOST_FREEZE -> HostFaults.freeze(planned, roles);
            case HOST_VANISH -> HostFaults.vanish(planned, roles);
            case REGION_LOSS -> HostFaults.region(planned, roles);
            case RESTART_WITHOUT_ETCD -> HostFaults.restartWithoutEtcd(planned, roles);
            case STANDBY_LOST_FIRST -> HostFaults.standbyFirst(planned, roles);
            case PRIMARY_CUT_FROM_STANDBYS -> LinkFaults.cutFromStandbys(roles);
            case PRIMARY_CUT_FROM_MONITORS -> LinkFaults.cutFromMonitors(roles);
            case SLOW_LINK -> LinkFaults.slow(planned, roles);
            case PRIMARY_STARVED -> CpuFaults.primary(planned, roles);
            case MONITORS_STARVED -> CpuFaults.monitors(planned, roles);
            case MACHINE_STARVED -> CpuFaults.machine(planned, roles);
            case ETCD_MEMBER -> ServiceFaults.etcd(planned, roles, 1);
            case ETCD_QUORUM -> ServiceFaults.etcd(planned, roles, 2);
            case KAFKA_LOSS -> ServiceFaults.kafka(roles);
            case COORDINATOR_KILL -> ServiceFaults.killCoordinator(planned, roles);
            case COORDINATOR_FREEZE -> ServiceFaults.freezeCoordinator(planned, roles);
            case MONITOR_LOSS -> ServiceFaults.monitors(planned, roles);
            case PGBOUNCER_RESTART -> ServiceFaults.pgbouncer(roles);
            case CLOCK_STEP -> ServiceFaults.clock(planned, roles);
            case BACKEND_CRASH -> PostgresFaults.backend(roles);
            case POSTMASTER_RESTART -> PostgresFaults.postmaster(planned, roles);
            case DISK_FULL -> PostgresFaults.diskFull(planned, roles);
            case REPLAY_PAUSED -> PostgresFaults.replayPaused(planned, roles);
        };
    }
}
