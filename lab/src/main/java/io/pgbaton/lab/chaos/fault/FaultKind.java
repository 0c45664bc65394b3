package io.pgbaton.lab.chaos.fault;

import static io.pgbaton.lab.chaos.fault.FaultTarget.COORDINATOR;
import static io.pgbaton.lab.chaos.fault.FaultTarget.ETCD;
import static io.pgbaton.lab.chaos.fault.FaultTarget.KAFKA;
import static io.pgbaton.lab.chaos.fault.FaultTarget.MONITOR;
import static io.pgbaton.lab.chaos.fault.FaultTarget.PGBOUNCER;
import static io.pgbaton.lab.chaos.fault.FaultTarget.PRIMARY;
import static io.pgbaton.lab.chaos.fault.FaultTarget.STANDBY;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The kinds of fault that a chaos run can inject; docs/design/chaos.md describes them.
 *
 * <p>Each maximum duration exceeds every timeout that the fault can trigger, so a longer fault
 * would test nothing new.
 */
public enum FaultKind {
    /** All processes on the primary's host are killed at once, and restarted afterward. */
    HOST_KILL(3, 4, 8, true, PRIMARY),
    /** The primary's host is frozen, and later resumes. */
    HOST_FREEZE(1, 6, 30, true, PRIMARY),
    /** The primary's host is disconnected from the network, and later reconnected. */
    HOST_VANISH(2, 6, 15, true, PRIMARY),
    /** All hosts of one region are disconnected from the network, and later reconnected. */
    REGION_LOSS(5, 7, 15, true, PRIMARY, STANDBY, ETCD, COORDINATOR, MONITOR),
    /** The standbys cannot reach the primary, but all other hosts can. */
    PRIMARY_CUT_FROM_STANDBYS(2, 4, 7, false, PRIMARY),
    /** The health-monitors cannot reach the primary, but its standbys can. */
    PRIMARY_CUT_FROM_MONITORS(3, 4, 8, false, PRIMARY),
    /** A standby's host is killed, and shortly afterward the primary's. */
    STANDBY_LOST_FIRST(4, 5, 10, true, PRIMARY, STANDBY),
    /** One etcd member is killed. */
    ETCD_MEMBER(1, 2, 6, false, ETCD),
    /** A majority of the etcd members is killed. */
    ETCD_QUORUM(2, 4, 7, false, ETCD),
    /**
     * A majority of the etcd members is killed, and then the primary or every node is restarted.
     */
    RESTART_WITHOUT_ETCD(1, 2, 3, false, ETCD, PRIMARY, STANDBY),
    /** The Kafka broker is killed. */
    KAFKA_LOSS("kafka", 2, 3, 7, false, KAFKA),
    /** A coordinator is killed, usually the decider. */
    COORDINATOR_KILL(1, 4, 5, false, COORDINATOR),
    /** A coordinator, usually the decider, is frozen and later resumes. */
    COORDINATOR_FREEZE(1, 4, 8, false, COORDINATOR),
    /** One or two health-monitors are killed. */
    MONITOR_LOSS(2, 3, 5, false, MONITOR),
    /** PgBouncer is killed and restarted immediately. */
    PGBOUNCER_RESTART(1, 2, 3, false, PGBOUNCER),
    /**
     * A client's backend is killed with SIGKILL, so the postmaster disconnects all clients (57P03).
     */
    BACKEND_CRASH(1, 2, 3, true, PRIMARY),
    /** The postmaster is killed, and restarted immediately as by a process supervisor. */
    POSTMASTER_RESTART(2, 3, 6, true, PRIMARY),
    /** The primary's disk fills up; the space is freed afterward. */
    DISK_FULL(2, 4, 8, true, PRIMARY),
    /** The wall clock of a coordinator, usually the decider, is set forward or back. */
    CLOCK_STEP(2, 3, 5, false, COORDINATOR),
    /** WAL replay is paused on a standby, as by an operator. */
    REPLAY_PAUSED(1, 3, 6, false, STANDBY),
    /**
     * Traffic between the primary and its standbys is delayed by 30 to 150 ms in each direction.
     */
    SLOW_LINK(3, 4, 6, false, STANDBY),

    /** The primary's host gets 4 to 20 % of its CPU time. */
    PRIMARY_STARVED(4, 8, 20, false, PRIMARY),

    /** All health-monitors run for only 50 ms at a time, up to 3.5 s apart. */
    MONITORS_STARVED(4, 8, 20, false, MONITOR),

    /** All hosts but Kafka's get 14 to 28 % of their CPU time, as on one saturated machine. */
    MACHINE_STARVED(4, 8, 20, false, PRIMARY, STANDBY, ETCD, COORDINATOR, MONITOR, PGBOUNCER);

    private final String label;
    private final int shortest;
    private final int usual;
    private final int longest;
    private final boolean mayMove;
    private final Set<FaultTarget> targets;

    FaultKind(int shortest, int usual, int longest, boolean mayMove, FaultTarget... targets) {
        this("", shortest, usual, longest, mayMove, targets);
    }

    FaultKind(
            String label,
            int shortest,
            int usual,
            int longest,
            boolean mayMove,
            FaultTarget... targets) {
        this.label = label.isEmpty() ? name().toLowerCase(Locale.ROOT).replace('_', '-') : label;
        this.shortest = shortest;
        this.usual = usual;
        this.longest = longest;
        this.mayMove = mayMove;
        EnumSet<FaultTarget> all = EnumSet.noneOf(FaultTarget.class);
        all.addAll(Arrays.asList(targets));
        this.targets = Set.copyOf(all);
    }

    /** Returns the name used on the command line and in files. */
    public String label() {
        return label;
    }

    /** Returns the kind with the given label, if there is one. */
    public static Optional<FaultKind> named(String label) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
    }

    /** Returns the minimum duration in seconds. */
    public int shortest() {
        return shortest;
    }

    /**
     * Returns the duration in seconds that most faults of this kind do not exceed. It is long
     * enough for the cluster to detect the fault.
     */
    public int usual() {
        return usual;
    }

    /** Returns the maximum duration in seconds. */
    public int longest() {
        return longest;
    }

    /**
     * Returns whether this fault justifies a failover, because the primary cannot serve clients.
     */
    public boolean mayMove() {
        return mayMove;
    }

    /** Returns whether this fault targets the given component. */
    boolean hits(FaultTarget target) {
        return targets.contains(target);
    }

    /** Returns whether both kinds can be active at the same time. */
    public boolean goesWith(FaultKind other) {
        return targets.stream().noneMatch(other.targets::contains);
    }
}
