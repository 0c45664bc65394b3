package io.pgbaton.pools.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Schedules when a standby that pgpool-II has detached may be reattached. Each attempt can close
 * client sessions, so a node that keeps being detached is retried with exponential backoff: after
 * 30 s, one minute, two minutes, and so on up to an hour. The backoff is reset once the node has
 * stayed attached for a while.
 *
 * @param nodes the backoff state by node name; nodes that were never detached are absent
 */
public record ReattachBackoff(Map<String, NodeBackoff> nodes) {

    /** The initial state, in which no node has been detached. */
    public static final ReattachBackoff NONE = new ReattachBackoff(Map.of());

    private static final Duration FIRST_DELAY = Duration.ofSeconds(30);
    private static final Duration MAX_DELAY = Duration.ofHours(1);
    private static final Duration STABLE_AFTER = Duration.ofMinutes(15);

    public ReattachBackoff {
        nodes = Map.copyOf(nodes);
    }

    /**
     * The backoff state of one node.
     *
     * @param tries the number of times that the node was reattached without staying attached
     * @param next the earliest time for the next attempt
     * @param usedSince the time since which the node has been attached, or null if it is detached
     * @param counted whether {@code tries} already includes the node's next return
     */
    public record NodeBackoff(
            int tries, Instant next, @Nullable Instant usedSince, boolean counted) {

        private static final NodeBackoff INITIAL = new NodeBackoff(0, Instant.MIN, null, false);

        private NodeBackoff tried(Instant now) {
            return new NodeBackoff(tries + 1, now.plus(pause(tries)), null, true);
        }

        private NodeBackoff used(Instant now) {
            if (usedSince == null) {
                NodeBackoff back = counted ? this : tried(now);
                return new NodeBackoff(back.tries, back.next, now, true);
            }
            Duration enough = pause(tries).multipliedBy(2);
            Duration stayed = enough.compareTo(STABLE_AFTER) > 0 ? enough : STABLE_AFTER;
            return now.isBefore(usedSince.plus(stayed))
                    ? this
                    : new NodeBackoff(0, Instant.MIN, usedSince, true);
        }

        private NodeBackoff out() {
            return usedSince == null ? this : new NodeBackoff(tries, next, null, false);
        }
    }

    /**
     * Returns the state after a check of pgpool that found the {@code used} nodes attached and the
     * {@code out} nodes detached.
     */
    public ReattachBackoff afterCheck(Set<String> used, Set<String> out, Instant now) {
        Map<String, NodeBackoff> after = new HashMap<>();
        nodes.forEach((node, trial) -> {
            if (used.contains(node)) {
                after.put(node, trial.used(now));
            }
        });
        out.forEach(node -> after.put(node, nodes.getOrDefault(node, NodeBackoff.INITIAL).out()));
        return new ReattachBackoff(after);
    }

    /** Returns the state after an attempt to reattach a node. */
    public ReattachBackoff afterAttempt(String node, Instant now) {
        Map<String, NodeBackoff> after = new HashMap<>(nodes);
        after.merge(node, NodeBackoff.INITIAL.tried(now), (old, first) -> old.tried(now));
        return new ReattachBackoff(after);
    }

    /** Returns whether a detached node may be reattached now. */
    public boolean due(String node, Instant now) {
        NodeBackoff trial = nodes.get(node);
        return trial == null || !now.isBefore(trial.next());
    }

    private static Duration pause(int tries) {
        Duration pause = FIRST_DELAY.multipliedBy(1L << Math.min(tries, 7));
        return pause.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : pause;
    }
}
