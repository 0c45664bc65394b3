package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a standby's {@linkplain io.pgbaton.coordinator.recovery.ArchiveAccess access to the
 * archive} ends: once it streams, or when the archive does not help it.
 */
final class ArchiveCatchUps {

    /** How long a standby that does not stream may replay nothing. */
    static final Duration STALL = Duration.ofMinutes(2);

    /** Why the access ends. */
    enum End {
        STREAMING,
        STALLED
    }

    private final Timers timers;

    /** The reason for which each node's access has been ended already. */
    private final Map<String, End> ended = new ConcurrentHashMap<>();

    /**
     * @param nanoTime a monotonic clock
     */
    ArchiveCatchUps(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns why the node's access, if it has any, is to be ended now; null if it is not.
     *
     * @param state null if the node does not respond
     */
    @Nullable End due(String node, Epoch epoch, @Nullable NodeState state, boolean following) {
        boolean replays =
                !following
                        && state != null
                        && state.inRecovery()
                        && !state.replayPaused()
                        && !Boolean.TRUE.equals(state.delayed());
        Duration still =
                timers.track(
                        node,
                        state != null && replays
                                ? List.of(epoch, String.valueOf(state.replayLsn()))
                                : null);
        End end =
                following
                        ? End.STREAMING
                        : replays && still.compareTo(STALL) >= 0 ? End.STALLED : null;
        if (end == null) {
            ended.remove(node);
        }
        return end == ended.get(node) ? null : end;
    }

    void markEnded(String node, End end) {
        ended.put(node, end);
    }
}
