package io.pgbaton.monitor.domain;

import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest data that a standby has received, and the time since which it has received nothing
 * more: neither WAL nor a heartbeat of any vantage. Any change counts as progress, even one caused
 * by a restart, so that the length of a stall is never overstated.
 *
 * @param sinceNanos the time at which progress was last observed, on the monotonic clock
 */
public record StandbyProgress(
        int timeline, @Nullable String receiveLsn, @Nullable Instant newest, long sinceNanos) {

    /** Returns the inflow after a probe, or null if the node is not a standby. */
    public static @Nullable StandbyProgress after(
            @Nullable StandbyProgress before, NodeState state, long nanos) {
        if (!state.inRecovery()) {
            return null;
        }
        Instant newest =
                state.heartbeats().values().stream().max(Comparator.naturalOrder()).orElse(null);
        StandbyProgress now =
                new StandbyProgress(state.timeline(), state.receiveLsn(), newest, nanos);
        return before != null && before.sameAs(now) ? before : now;
    }

    private boolean sameAs(StandbyProgress other) {
        return timeline == other.timeline
                && Objects.equals(receiveLsn, other.receiveLsn)
                && Objects.equals(newest, other.newest);
    }

    /** Returns how long the standby has received nothing. */
    public Duration stalledFor(long nanos) {
        return Duration.ofNanos(nanos - sinceNanos);
    }
}
