package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A snapshot of every vantage's latest observation of every node.
 *
 * @param byNode the latest observations, by node and then by vantage
 * @param backlogs the standbys that lag in replay
 */
public record Evidence(
        Map<String, Map<String, AgedObservation>> byNode, Map<String, ReplayBacklog> backlogs) {

    /** Creates evidence in which no standby lags. */
    public Evidence(Map<String, Map<String, AgedObservation>> byNode) {
        this(byNode, Map.of());
    }

    public Evidence withBacklogs(Map<String, ReplayBacklog> lagging) {
        return new Evidence(byNode, lagging);
    }

    /** Returns the backlog of a standby that lags in replay. */
    public Optional<ReplayBacklog> backlog(String node) {
        return Optional.ofNullable(backlogs.get(node));
    }

    /**
     * Returns whether a node's server is starting up or shutting down, according to any vantage.
     */
    public boolean isStartingOrStopping(String node) {
        return of(node).values().stream()
                .anyMatch(s -> s.fresh() && s.seen().outcome() == ProbeOutcome.RESTARTING);
    }

    /** Returns each vantage's latest observation of a node. */
    public Map<String, AgedObservation> of(String node) {
        return byNode.getOrDefault(node, Map.of());
    }

    /**
     * Returns this evidence without the observations of a node that are older than the given age.
     */
    public Evidence since(String node, Duration ago) {
        Map<String, AgedObservation> newer = new HashMap<>(of(node));
        newer.values().removeIf(observation -> observation.age().compareTo(ago) > 0);
        return with(node, newer);
    }

    /**
     * Returns this evidence without a node's failed probes from before it was known to be serving,
     * which was {@code ago} before now.
     */
    public Evidence servedSince(String node, Duration ago) {
        Map<String, AgedObservation> left = new HashMap<>();
        of(node).forEach((vantage, observation) ->
                observation.servedSince(ago).ifPresent(s -> left.put(vantage, s)));
        return with(node, left);
    }

    /** Returns this evidence without the observations of the given nodes. */
    public Evidence without(Collection<String> nodes) {
        Map<String, Map<String, AgedObservation>> others = new HashMap<>(byNode);
        others.keySet().removeAll(nodes);
        return new Evidence(others, backlogs);
    }

    private Evidence with(String node, Map<String, AgedObservation> observations) {
        Map<String, Map<String, AgedObservation>> all = new HashMap<>(byNode);
        all.put(node, observations);
        return new Evidence(all, backlogs);
    }

    /**
     * Returns the latest state that a node reported to any vantage, or empty if no report is fresh.
     */
    public Optional<NodeState> state(String node) {
        return answer(node).map(s -> Objects.requireNonNull(s.seen().state()));
    }

    /**
     * Returns a node's fresh answer to the probe that was sent last. A late answer may arrive after
     * it.
     */
    public Optional<AgedObservation> answer(String node) {
        return of(node).values().stream()
                .filter(s -> s.fresh() && s.answered())
                .min(
                        Comparator.comparingDouble(s ->
                                s.age().toNanos() / 1e6
                                        + s.seen().latencyMillis()
                                        + Objects.requireNonNullElse(
                                                s.seen().stateAgeMillis(), 0L)));
    }

    /**
     * Returns a standby's flush lag in bytes as reported by the primary, or empty if the primary
     * does not list the standby as streaming.
     */
    public Optional<Long> lag(String primary, String standby) {
        return state(primary).stream()
                .flatMap(state -> state.senders().stream())
                .filter(s -> s.name().equals(standby) && s.state().equals("streaming"))
                .map(NodeState.Sender::lagBytes)
                .findFirst();
    }

    /**
     * Returns the latency of the slowest node, as the median of its fresh answers; zero without
     * any.
     */
    public Duration slowestLatency() {
        double slowest = 0;
        for (Map<String, AgedObservation> observations : byNode.values()) {
            double[] millis =
                    observations.values().stream()
                            .filter(s -> s.fresh() && s.answered())
                            .mapToDouble(s -> s.seen().latencyMillis())
                            .sorted()
                            .toArray();
            if (millis.length > 0) {
                slowest = Math.max(slowest, millis[millis.length / 2]);
            }
        }
        return Duration.ofMillis(Math.round(slowest));
    }

    /**
     * Returns whether a standby is known to have paused replay because one of its limits is lower
     * than its primary's.
     */
    public boolean hasTooLowLimit(String node) {
        return state(node).filter(state -> Boolean.TRUE.equals(state.limitTooLow())).isPresent();
    }
}
