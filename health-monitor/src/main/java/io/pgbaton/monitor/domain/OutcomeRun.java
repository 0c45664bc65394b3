package io.pgbaton.monitor.domain;

import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An unbroken run of one outcome. Its length is measured on the monotonic clock only, from the end
 * of its first probe to the end of its last.
 *
 * @param since when it began, by the wall clock
 * @param sinceNanos the same by the monotonic clock
 * @param lastNanos when its newest probe ended, by the monotonic clock
 * @param count its probes, at least 1
 * @param misses the unbroken run of refused and silent probes that this run is part of; null if it
 *     is neither
 */
public record OutcomeRun(
        ProbeOutcome outcome,
        Instant since,
        long sinceNanos,
        long lastNanos,
        int count,
        @Nullable Misses misses) {

    /** The run that a probe is part of, for callers that only know when it ended. */
    public static OutcomeRun after(
            @Nullable OutcomeRun before, ProbeOutcome outcome, Instant at, long nanos) {
        return after(before, outcome, at, new ProbeTimes(nanos, nanos, Duration.ZERO));
    }

    /** The run that a probe is part of: the one before, gone on, or a new one. */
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

    /** How long it has lasted. */
    public Duration age() {
        return Duration.ofNanos(lastNanos - sinceNanos);
    }

    /** How long each probe was refused or silent; null when the newest was neither. */
    public @Nullable Duration missing() {
        return misses == null ? null : misses.length();
    }
}
