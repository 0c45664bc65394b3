package io.pgbaton.monitor.domain;

import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a node's next probe, and decides when the cluster's other nodes are probed together
 * with it.
 *
 * <p>Probes run on a fixed schedule, one per {@code interval}. A tick that passes while a probe is
 * running is skipped, never queued. After a refused connection, the next probe starts {@code
 * refusedGap} later, outside the schedule, so that two refusals at least that far apart are
 * observed as early as possible (docs/design/failover.md, "dead"). If the gap is longer than the
 * interval, the ticks within it still run, because the evidence would otherwise expire.
 *
 * @param interval the time between two probes
 * @param refusedGap the minimum time between two refusals that together confirm a failure
 * @param phase the offset of the ticks on the monotonic clock
 */
public record Cadence(Duration interval, Duration refusedGap, Duration phase) {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    public Cadence {
        interval = interval.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : interval;
        refusedGap = refusedGap.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : refusedGap;
    }

    /** Returns a cadence whose phase is derived from a name, so that logins do not coincide. */
    public static Cadence spread(String name, Duration interval) {
        long spread = name.hashCode() * 0x9E37_79B9_7F4A_7C15L >>> 1;
        long phase = spread % Math.max(1, interval.toNanos());
        return new Cadence(interval, interval, Duration.ofNanos(phase));
    }

    /**
     * Returns a cadence whose ticks are the same for all clusters. Waking the process costs more
     * than a statement on an open connection, so such statements are sent together.
     */
    public static Cadence shared(Duration interval) {
        return new Cadence(interval, interval, Duration.ZERO);
    }

    /**
     * Returns the cadence at which a vantage probes a node. The vantages take turns, evenly spaced
     * on the wall clock, so a majority has probed a node within two thirds of an interval after it
     * failed. If their clocks differ, that takes up to a whole interval. A vantage probes all nodes
     * together, as with {@link #shared}.
     *
     * @param origin the wall-clock time at which the monotonic clock was zero
     */
    public static Cadence forVantage(
            NodeTarget node, String vantage, Duration interval, Instant origin) {
        long step = shared(interval).interval.toNanos();
        long turn = step * Math.max(0, node.vantages().indexOf(vantage)) / node.vantages().size();
        long phase = turn - ChronoUnit.NANOS.between(Instant.EPOCH, origin);
        return new Cadence(
                interval, node.refusedGap(), Duration.ofNanos(Math.floorMod(phase, step)));
    }

    /**
     * Returns the start time of the next probe on the monotonic clock. It is always later than the
     * end of the latest probe.
     *
     * @param run the run of outcomes that includes the latest probe
     */
    public long nextProbe(OutcomeRun run) {
        long tick = nextTick(run.lastNanos());
        if (!needsEarlyProbe(run)) {
            return tick;
        }
        long confirming = nextOn(run.sinceNanos(), refusedGap.toNanos(), run.lastNanos());
        return refusedGap.compareTo(interval) > 0 ? Math.min(tick, confirming) : confirming;
    }

    /** Returns the first scheduled tick after the given time. */
    public long nextTick(long nanos) {
        return nextOn(phase.toNanos(), interval.toNanos(), nanos);
    }

    /**
     * Returns the next tick at which a node's state is read in an idle cluster. As many ticks are
     * skipped as still leave its latest observation valid for a decider.
     */
    public long nextIdleTick(long nanos) {
        long step = interval.toNanos();
        return nextOn(phase.toNanos(), Math.max(1, IDLE_INTERVAL.toNanos() / step) * step, nanos);
    }

    /**
     * Returns whether the other nodes should be probed together with the primary's next probe. That
     * probe may be the refusal that confirms the failure, and the verdict then needs the voters'
     * state at that time.
     */
    public boolean probesOthersBefore(@Nullable OutcomeRun last) {
        return last != null && needsEarlyProbe(last);
    }

    /**
     * Returns whether the other nodes should be probed immediately because the primary's outcome
     * has changed. This does not apply to a first refusal: they are then probed with the confirming
     * probe, which follows soon. Redundant probes would take CPU time on the nodes away from the
     * failover.
     */
    public boolean probesOthersAfter(@Nullable OutcomeRun before, OutcomeRun after) {
        return before != null && before.outcome() != after.outcome() && !needsEarlyProbe(after);
    }

    private boolean confirmed(OutcomeRun run) {
        return run.count() > 1 && run.age().compareTo(refusedGap) >= 0;
    }

    /**
     * Returns whether the node is probed again early, which is the case after a refusal until a
     * second one has confirmed it.
     */
    private boolean needsEarlyProbe(OutcomeRun run) {
        return run.outcome() == ProbeOutcome.REFUSED && !confirmed(run);
    }

    private static long nextOn(long origin, long step, long after) {
        return origin + (Math.floorDiv(after - origin, step) + 1) * step;
    }
}
