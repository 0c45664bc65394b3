package io.pgbaton.monitor.domain;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what each cluster's decider needs from this monitor, as its polls show
 * (docs/design/decisions/0145). A decider that is not known to poll gets everything. All times are
 * from a monotonic clock. Thread-safe.
 */
public final class Demand {

    /** The entry in a poll's list of busy clusters that stands for all of them. */
    private static final String ALL = "*";

    private static final Duration PUBLISH_INTERVAL = Duration.ofSeconds(30);

    /** How long a poll counts. A decider needs at least as long to turn to Kafka. */
    private static final Duration POLL_VALIDITY = Duration.ofSeconds(5);

    /** How long a cluster is probed at the full rate after a change or a failure. */
    private static final Duration DISTURBANCE_DURATION = Duration.ofSeconds(10);

    /** How long the monitor saves CPU time after an overload, which would otherwise return. */
    private static final Duration OVERLOAD_DURATION = Duration.ofSeconds(30);

    private final Map<String, String> deciders = new ConcurrentHashMap<>();
    private final Map<String, Poll> polls = new ConcurrentHashMap<>();
    private final Map<String, Long> disturbedAt = new ConcurrentHashMap<>();
    private final Map<Subject, Long> publishedAt = new ConcurrentHashMap<>();

    /**
     * The coordinator that last polled as each cluster's decider, unless another has replaced it.
     */
    private final Map<String, String> polledBy = new ConcurrentHashMap<>();

    private final Set<String> failingPrimaries = ConcurrentHashMap.newKeySet();
    private volatile boolean quorum;
    private volatile @Nullable Long overloadedAt;

    private record Poll(long at, Set<String> busy, boolean turns) {
        boolean names(String cluster) {
            return busy.contains(cluster) || busy.contains(ALL);
        }
    }

    private record Subject(String cluster, String name) {}

    /** Records which coordinator is a cluster's decider, or null if none is. */
    public void setDecider(String cluster, @Nullable String coordinator) {
        deciders.compute(cluster, (_, _) -> coordinator);
        if (coordinator == null) {
            publishedAt.keySet().removeIf(subject -> subject.cluster().equals(cluster));
            polls.keySet().retainAll(deciders.values());
        } else {
            polledBy.computeIfPresent(cluster, (_, last) -> last.equals(coordinator) ? last : null);
        }
    }

    /** Records whether etcd is available. Without it, the deciders may have changed unnoticed. */
    public void setQuorum(boolean available) {
        quorum = available;
    }

    /**
     * Records that a coordinator has polled this monitor.
     *
     * @param busy the coordinator's clusters that are not idle
     * @param turns whether its other clusters wait for their turn
     */
    public void recordPoll(String coordinator, Set<String> busy, boolean turns, long now) {
        deciders.forEach((cluster, decider) -> {
            if (decider.equals(coordinator)) {
                polls.put(coordinator, new Poll(now, busy, turns));
                polledBy.put(cluster, coordinator);
            }
        });
    }

    /**
     * Returns the clusters that a coordinator decides or names as busy, or null if they are not
     * known.
     */
    public @Nullable List<String> clustersOf(String coordinator, Set<String> busy) {
        if (!quorum || busy.contains(ALL) || !deciders.containsValue(coordinator)) {
            return null;
        }
        Set<String> clusters = new TreeSet<>(busy);
        deciders.forEach((cluster, decider) -> {
            if (decider.equals(coordinator)) {
                clusters.add(cluster);
            }
        });
        return List.copyOf(clusters);
    }

    /** Records that this monitor has observed a change or a failure in a cluster. */
    public void recordDisturbance(String cluster, long now) {
        disturbedAt.put(cluster, now);
    }

    /** Records whether the latest probe or heartbeat of a cluster's primary has failed. */
    public void setPrimaryFailing(String cluster, boolean failing) {
        if (failing) {
            failingPrimaries.add(cluster);
        } else {
            failingPrimaries.remove(cluster);
        }
    }

    /** Records that this monitor is overloaded. */
    public void recordOverload(long now) {
        overloadedAt = now;
    }

    /**
     * Returns whether a cluster is idle for both its decider and this monitor, or must be treated
     * so because of an overload.
     */
    public boolean isIdle(String cluster, long now) {
        if (isRationed(cluster, now) || awaitsTurn(cluster, now)) {
            return true;
        }
        Poll poll = decidersPoll(cluster, now);
        boolean busy = poll != null && poll.names(cluster);
        return !busy && !isDisturbed(cluster, now) && !mayDependOnKafka(cluster, now);
    }

    /**
     * Returns whether a cluster's decider is busy with other clusters, so that it would not act on
     * a failure now (docs/design/decisions/0165).
     */
    public boolean awaitsTurn(String cluster, long now) {
        Poll poll = decidersPoll(cluster, now);
        return poll != null && poll.turns() && !poll.names(cluster);
    }

    /**
     * Returns whether an unchanged observation is published to Kafka, and if so counts it.
     *
     * @param name identifies the node or pool within its cluster
     */
    public boolean claimPublication(String cluster, String name, long now) {
        Subject subject = new Subject(cluster, name);
        Long published = publishedAt.get(subject);
        if (!mayDependOnKafka(cluster, now)
                && published != null
                && now - published < PUBLISH_INTERVAL.toNanos()) {
            return false;
        }
        publishedAt.put(subject, now);
        return true;
    }

    /**
     * Returns whether a decider may exist that cannot poll this monitor. If polls end because etcd
     * is down or the decider has lost its lease, that is assumed only during a disturbance. An
     * overload causes both, and more probes and events would prolong it.
     */
    private boolean mayDependOnKafka(String cluster, long now) {
        if (isRationed(cluster, now) && polledBy.containsKey(cluster)) {
            return false;
        }
        if (quorum && deciders.containsKey(cluster)) {
            return decidersPoll(cluster, now) == null;
        }
        return !polledBy.containsKey(cluster) || isDisturbed(cluster, now);
    }

    /** In an overload, only a cluster that may need a failover gets the full rate. */
    private boolean isRationed(String cluster, long now) {
        Long overloaded = overloadedAt;
        return overloaded != null
                && now - overloaded <= OVERLOAD_DURATION.toNanos()
                && !failingPrimaries.contains(cluster);
    }

    private boolean isDisturbed(String cluster, long now) {
        Long disturbed = disturbedAt.get(cluster);
        return disturbed != null && now - disturbed <= DISTURBANCE_DURATION.toNanos();
    }

    private @Nullable Poll decidersPoll(String cluster, long now) {
        String decider = deciders.get(cluster);
        Poll poll = decider == null ? null : polls.get(decider);
        return poll != null && now - poll.at() <= POLL_VALIDITY.toNanos() ? poll : null;
    }
}
