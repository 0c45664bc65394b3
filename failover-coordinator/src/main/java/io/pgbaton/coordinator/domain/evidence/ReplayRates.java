package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast lagging standbys replay. A standby lags if it has not replayed what it had
 * received a second ago. Only then is its rate measured, because a standby that keeps up replays
 * only as fast as its primary writes. Not thread-safe.
 */
public final class ReplayRates {

    private static final long LAG_NANOS = Duration.ofSeconds(1).toNanos();

    /** The period over which a rate is averaged. */
    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

    /** Replay that has not advanced for this long has no known rate. */
    private static final long STALL_NANOS = Duration.ofSeconds(3).toNanos();

    /** The minimum interval between samples, which come from several vantages. */
    private static final long STEP_NANOS = Duration.ofMillis(200).toNanos();

    /** A smaller backlog may be an incomplete last record, which is never replayed. */
    private static final long MIN_BACKLOG_BYTES = 128 << 10;

    private record Sample(long nanos, long received, long replayed) {
        long backlog() {
            return received - replayed;
        }
    }

    /** The samples of each standby since it last had no backlog, oldest first. */
    private final Map<String, Deque<Sample>> samples = new HashMap<>();

    /**
     * Adds a state that a node has reported.
     *
     * @param nanos a reading of a monotonic clock
     */
    public void add(String node, NodeState state, long nanos) {
        String received = state.receiveLsn();
        String replayed = state.replayLsn();
        if (received == null || replayed == null || Boolean.TRUE.equals(state.delayed())) {
            samples.remove(node);
            return;
        }
        Sample sample = new Sample(nanos, Lsn.parse(received).bytes(), Lsn.parse(replayed).bytes());
        if (sample.backlog() < MIN_BACKLOG_BYTES) {
            samples.remove(node);
            return;
        }
        Deque<Sample> known = samples.computeIfAbsent(node, _ -> new ArrayDeque<>());
        if (known.isEmpty() || nanos - known.getLast().nanos() >= STEP_NANOS) {
            known.addLast(sample);
        }
        known.removeIf(old -> nanos - old.nanos() > WINDOW_NANOS);
    }

    /**
     * Returns the backlog of each standby that lagged when it last responded, if that was recently.
     */
    public Map<String, ReplayBacklog> backlogs(long nanos) {
        Map<String, ReplayBacklog> found = new HashMap<>();
        samples.forEach((node, known) -> {
            if (nanos - known.getLast().nanos() <= WINDOW_NANOS && lags(known)) {
                found.put(node, new ReplayBacklog(known.getLast().backlog(), remaining(known)));
            }
        });
        return found;
    }

    private static boolean lags(Deque<Sample> known) {
        Sample last = known.getLast();
        return known.stream()
                .anyMatch(old ->
                        last.nanos() - old.nanos() >= LAG_NANOS
                                && old.received() > last.replayed());
    }

    private static @Nullable Duration remaining(Deque<Sample> known) {
        Sample first = known.getFirst();
        Sample last = known.getLast();
        long replayed = last.replayed() - first.replayed();
        boolean stalled =
                known.stream()
                        .anyMatch(old ->
                                last.nanos() - old.nanos() >= STALL_NANOS
                                        && old.replayed() == last.replayed());
        if (replayed <= 0 || stalled) {
            return null;
        }
        return Duration.ofNanos(
                (long) ((double) last.backlog() / replayed * (last.nanos() - first.nanos())));
    }
}
