package io.pgbaton.monitor.domain;

import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run of consecutive probes with the same outcome. Its length is measured only on the monotonic
 * clock, from the end of its first probe to the end of its last.
 *
 * @param since the start of the run, by the wall clock
 * @param sinceNanos the start of the run, on the monotonic clock
 * @param lastNanos the end of the latest probe, on the monotonic clock
 * @param count the number of probes, at least 1
 * @param misses the run of consecutive refused or silent probes that includes this run, or null for
 *     any other outcome
 */
public record OutcomeRun(
        ProbeOutcome outcome,
        Instant since,
        long sinceNanos,
        long lastNanos,
        int count,
        @Nullable Misses misses) {

    /**
     * Returns the run that includes a new probe, for callers that know only when the probe ended.
     */
    public static OutcomeRun after(
            @Nullable OutcomeRun before, ProbeOutcome outcome, Instant at, long nanos) {
        return after(before, outcome, at, new ProbeTimes(nanos, nanos, Duration.ZERO));
    }

    /**
     * Returns the run that includes a new probe: either the previous run, extended, or a new one.
     */
    public static OutcomeRun after(
            @Nullable OutcomeRun before, ProbeOutcome outcome, Instant at, ProbeTimes probe) {
        long nanos = probe.endedNanos();
        Misses misses = misses(before == null ? null : before.misses, outcome, probe);
        if (before == null || before.outcome != outcome) {
            return new OutcomeRun(outcome, at, nanos, nanos, 1, misses);
        }
        int count = before.count == Integer.MAX_VALUE ? before.count : before.count + 1;
        return new OutcomeRun(outcome, before.since, before.sinceNanos, nanos, count, misses);
    }

    private static @Nullable Misses misses(
            @Nullable Misses before, ProbeOutcome outcome, ProbeTimes probe) {
        if (outcome != ProbeOutcome.REFUSED && outcome != ProbeOutcome.SILENT) {
            return null;
        }
        return before == null
                ? new Misses(probe.missedSince(), probe.missedSince())
                : new Misses(before.firstNanos(), probe.startedNanos());
    }

    /** Returns how long this run has lasted. */
    public Duration age() {
        return Duration.ofNanos(lastNanos - sinceNanos);
    }

    /**
     * Returns how long all probes have been refused or silent, or null if the latest probe was
     * neither.
     */
    public @Nullable Duration missedFor() {
        return misses == null ? null : misses.length();
    }

    /** Returns this run with its missed probes shortened by a stall of the monitor itself. */
    public OutcomeRun excluding(long stalledNanos) {
        return misses == null
                ? this
                : new OutcomeRun(
                        outcome,
                        since,
                        sinceNanos,
                        lastNanos,
                        count,
                        new Misses(misses.firstNanos() + stalledNanos, misses.lastNanos()));
    }

    /** Returns whether the latest probe was answered, and ended less than the given time ago. */
    public boolean answeredWithin(Duration time, long nanos) {
        return outcome == ProbeOutcome.ANSWERED && nanos - lastNanos < time.toNanos();
    }
}
