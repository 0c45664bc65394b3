package io.pgbaton.monitor.domain;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the <em>deciding probe</em> of a node whose probes are failing: it is sent exactly
 * {@code failover.silence} after the first missed probe (docs/design/failover.md, "Detection").
 *
 * <p>The deciding probe has a quarter of the usual timeout, because clients are waiting for its
 * result. A node that was slow or distant before its probes failed gets more, up to the whole
 * timeout. All times are on the monotonic clock.
 *
 * @param timeout the usual timeout of a connection attempt or a query
 */
public record SilenceDeadline(Duration silence, Duration timeout) {

    private static final int MIN_PART = 4;

    /**
     * The approximate number of round trips that a new connection with TLS and SCRAM needs,
     * including its first queries.
     */
    private static final int ROUND_TRIPS = 8;

    /**
     * Returns when the next probe starts.
     *
     * @param regular when it would start if there were no deadline
     */
    public long nextProbe(OutcomeRun run, long regular) {
        Misses misses = undecided(run);
        if (misses == null) {
            return regular;
        }
        long deadline = deadline(misses);
        return regular + shortest() > deadline ? deadline : regular;
    }

    /** Returns whether a probe that starts now is the deciding one. */
    public boolean isDecidingProbe(@Nullable OutcomeRun run, long now) {
        Misses misses = undecided(run);
        return misses != null && now >= deadline(misses);
    }

    /**
     * Returns the timeout of a probe that starts now. An earlier probe ends by the deadline. A
     * deciding probe that starts late has the whole timeout, because the monitor itself is slow.
     *
     * @param latency how long the node's last answer took; null if it has never answered
     */
    public Duration timeoutAt(@Nullable OutcomeRun run, long now, @Nullable Duration latency) {
        Misses misses = undecided(run);
        if (misses == null || latency == null) {
            return timeout;
        }
        long left = deadline(misses) - now;
        if (left < -shortest()) {
            return timeout;
        }
        long needed = Math.max(shortest(), latency.toNanos() * ROUND_TRIPS);
        return Duration.ofNanos(Math.min(timeout.toNanos(), Math.max(left, needed)));
    }

    private @Nullable Misses undecided(@Nullable OutcomeRun run) {
        Misses misses = run == null ? null : run.misses();
        return misses != null && misses.length().compareTo(silence) < 0 ? misses : null;
    }

    private long deadline(Misses misses) {
        return misses.firstNanos() + silence.toNanos();
    }

    private long shortest() {
        return timeout.toNanos() / MIN_PART;
    }
}
