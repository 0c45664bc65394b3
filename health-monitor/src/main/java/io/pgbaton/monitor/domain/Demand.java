package io.pgbaton.monitor.domain;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what each cluster's decider needs from this monitor, as its polls show
 * (docs/decisions/0145). A decider that is not known to poll gets everything. All times are from a
 * monotonic clock. Thread-safe.
 */
public final class Demand {

    /** The entry in a poll's list of busy clusters that stands for all of them. */
    private static final String ALL = "*";

    private static final Duration PUBLISH_EVERY = Duration.ofSeconds(30);

    /** How long a poll counts. A decider needs at least as long to turn to Kafka. */
    private static final Duration POLL_HOLDS = Duration.ofSeconds(5);

    /** How long a cluster is probed at the full rate after a change or a failure. */
    private static final Duration DISTURBANCE_HOLDS = Duration.ofSeconds(10);

    private final Map<String, String> deciders = new ConcurrentHashMap<>();
    private final Map<String, Poll> polls = new ConcurrentHashMap<>();
    private final Map<String, Long> disturbedAt = new ConcurrentHashMap<>();
    private final Map<Subject, Long> publishedAt = new ConcurrentHashMap<>();

    private record Poll(long at, Set<String> busy) {}

    private record Subject(String cluster, String name) {}

    /** Records which coordinator is a cluster's decider, or null if none is. */
    public void setDecider(String cluster, @Nullable String coordinator) {
        deciders.compute(cluster, (_, _) -> coordinator);
        if (coordinator == null) {
            publishedAt.keySet().removeIf(subject -> subject.cluster().equals(cluster));
            polls.keySet().retainAll(deciders.values());
        }
    }

    /**
     * Records that a coordinator has polled this monitor.
     *
     * @param busy the coordinator's clusters that are not idle
     */
    public void recordPoll(String coordinator, Set<String> busy, long now) {
        if (deciders.containsValue(coordinator)) {
            polls.put(coordinator, new Poll(now, busy));
        }
    }

    /** Records that this monitor has observed a change or a failure in a cluster. */
    public void recordDisturbance(String cluster, long now) {
        disturbedAt.put(cluster, now);
    }

    /** Returns whether a cluster is idle for both its decider and this monitor. */
    public boolean isIdle(String cluster, long now) {
        Poll poll = decidersPoll(cluster, now);
        Long disturbed = disturbedAt.get(cluster);
        return poll != null
                && !poll.busy().contains(cluster)
                && !poll.busy().contains(ALL)
                && (disturbed == null || now - disturbed > DISTURBANCE_HOLDS.toNanos());
    }

    /**
     * Returns whether an unchanged observation is published to Kafka, and if so counts it.
     *
     * @param name identifies the node or pool within its cluster
     */
    public boolean claimPublication(String cluster, String name, long now) {
        Subject subject = new Subject(cluster, name);
        Long published = publishedAt.get(subject);
        if (decidersPoll(cluster, now) != null
                && published != null
                && now - published < PUBLISH_EVERY.toNanos()) {
            return false;
        }
        publishedAt.put(subject, now);
        return true;
    }

    private @Nullable Poll decidersPoll(String cluster, long now) {
        String decider = deciders.get(cluster);
        Poll poll = decider == null ? null : polls.get(decider);
        return poll != null && now - poll.at() <= POLL_HOLDS.toNanos() ? poll : null;
    }
}
