package io.pgbaton.monitor.domain;

import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A run of consecutive heartbeats with the same outcome, on one node in one epoch. All times are on
 * the monotonic clock.
 *
 * @param outcome the outcome that the heartbeats share
 * @param sinceNanos the time at which the first heartbeat was sent
 * @param lastNanos the time at which the latest heartbeat ended
 * @param issuedNanos the time at which the latest heartbeat that had a connection ended
 * @param last the result of the latest heartbeat
 */
public record HeartbeatRun(
        String node,
        long epoch,
        HeartbeatOutcome outcome,
        long sinceNanos,
        long lastNanos,
        long issuedNanos,
        HeartbeatResult last) {

    /** The age of its latest heartbeat beyond which a run is outdated and no longer reported. */
    static final Duration MAX_AGE = Duration.ofSeconds(10);

    /**
     * Returns the run that includes a new heartbeat: either the previous run, extended, or a new
     * one.
     *
     * <p>After an unanswered heartbeat, the next one may not even get a connection. Such a failure
     * continues an unanswered run but never starts one, because no commit was attempted. The same
     * applies if the server reports that it is shutting down, but never exits.
     */
    public static HeartbeatRun after(
            @Nullable HeartbeatRun before,
            String node,
            long epoch,
            HeartbeatResult result,
            long sentNanos,
            long endedNanos) {
        HeartbeatRun known =
                before != null && before.node.equals(node) && before.epoch == epoch ? before : null;
        HeartbeatOutcome outcome = result.outcome();
        if (!result.issued()
                && (outcome == HeartbeatOutcome.UNANSWERED || result.cannotConnectNow())) {
            boolean hangs = known != null && known.outcome == HeartbeatOutcome.UNANSWERED;
            outcome = hangs ? HeartbeatOutcome.UNANSWERED : HeartbeatOutcome.FAILED;
        }
        long since = known == null || known.outcome != outcome ? sentNanos : known.sinceNanos;
        long issued = known == null || result.issued() ? endedNanos : known.issuedNanos;
        return new HeartbeatRun(node, epoch, outcome, since, endedNanos, issued, result);
    }

    /** Returns whether the latest heartbeat has failed, or the next one is overdue by 250 ms. */
    public boolean isLate(Duration interval, long nanos) {
        return outcome != HeartbeatOutcome.COMMITTED
                || nanos - lastNanos > interval.plusMillis(250).toNanos();
    }

    /** Returns this run as it is reported in an observation, or null if it is stale. */
    public NodeObserved.@Nullable Heartbeat seen(long nanos) {
        return nanos - lastNanos > MAX_AGE.toNanos()
                ? null
                : new NodeObserved.Heartbeat(
                        epoch,
                        outcome,
                        Duration.ofNanos(Math.max(0, nanos - sinceNanos)).toMillis(),
                        last.detail(),
                        outcome == HeartbeatOutcome.UNANSWERED
                                ? Duration.ofNanos(Math.max(0, nanos - issuedNanos)).toMillis()
                                : null);
    }
}
