package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Evidence on whether commits complete: the results of the vantages' heartbeat writes on the
 * primary, and what the voters have received.
 *
 * <p>A failed heartbeat counts only if the same vantage's probe is answered at the same time;
 * otherwise the network between the two is at fault. A heartbeat may also hang because of the
 * voters, or behind a lock. A stall therefore also requires the voters to report that they receive
 * nothing from the primary.
 *
 * @param diskFull the vantages whose latest heartbeats failed with SQLSTATE 53100
 * @param readOnly the vantages whose latest heartbeats failed with SQLSTATE 25006
 * @param hanging how long a majority of the configured vantages has had answers to its probes but
 *     not to its heartbeats; otherwise zero
 * @param sinceTimeout the time within which a commit of each vantage of a majority has timed out;
 *     otherwise zero
 * @param dry how long so many voters have received nothing that the others cannot acknowledge a
 *     commit under any quorum rule; otherwise zero
 * @param lines one line of text for each vantage whose heartbeats do not commit
 */
record CommitEvidence(
        SortedSet<String> diskFull,
        SortedSet<String> readOnly,
        Duration hanging,
        Duration sinceTimeout,
        Duration dry,
        List<String> lines) {

    static CommitEvidence of(ClusterSpec spec, Topology topology, Evidence evidence) {
        SortedSet<String> diskFull = new TreeSet<>();
        SortedSet<String> readOnly = new TreeSet<>();
        List<Duration> hanging = new ArrayList<>();
        List<Duration> timeouts = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Map<String, AgedObservation> observations = evidence.of(topology.primary());
        for (String vantage : spec.failover().vantages()) {
            AgedObservation observation = observations.get(vantage);
            if (observation == null || !observation.fresh() || !observation.answered()) {
                continue;
            }
            NodeObserved.Heartbeat heartbeat = observation.seen().heartbeat();
            if (heartbeat == null || heartbeat.epoch() != topology.epoch().number()) {
                continue;
            }
            switch (heartbeat.outcome()) {
                case DISK_FULL -> diskFull.add(vantage);
                case READ_ONLY -> readOnly.add(vantage);
                case UNANSWERED -> {
                    hanging.add(hangingFor(observation, heartbeat));
                    Long since = heartbeat.sinceTimeoutMillis();
                    timeouts.add(
                            since == null ? Duration.ZERO : observation.age().plusMillis(since));
                }
                case COMMITTED, FAILED -> {}
            }
            if (heartbeat.outcome() != HeartbeatOutcome.COMMITTED) {
                lines.add(line(vantage, heartbeat));
            }
        }
        hanging.sort(Comparator.reverseOrder());
        timeouts.sort(Comparator.naturalOrder());
        int majority = spec.failover().majority();
        return new CommitEvidence(
                diskFull,
                readOnly,
                hanging.size() < majority ? Duration.ZERO : hanging.get(majority - 1),
                timeouts.size() < majority ? Duration.ZERO : timeouts.get(majority - 1),
                votersIdleFor(topology, evidence),
                lines);
    }

    /**
     * Returns how long no commit has completed, according to both the heartbeats and the voters.
     */
    Duration stuckFor() {
        return hanging.compareTo(dry) < 0 ? hanging : dry;
    }

    /**
     * Returns how long a vantage's heartbeats have been unanswered although its probes were
     * answered promptly. Otherwise an outage or a slow network explains them.
     */
    private static Duration hangingFor(
            AgedObservation observation, NodeObserved.Heartbeat heartbeat) {
        return observation.answeredAfter(AgedObservation.SLOW_LATENCY)
                ? Duration.ZERO
                : Duration.ofMillis(
                        Math.min(heartbeat.ageMillis(), observation.seen().outcomeAgeMillis()));
    }

    private static Duration votersIdleFor(Topology topology, Evidence evidence) {
        List<QuorumRule> rules = topology.rules();
        Map<String, Duration> stalls = new TreeMap<>();
        topology.voters().forEach(voter -> stalls.put(voter, stalledFor(evidence, voter)));
        return stalls.values().stream()
                .filter(Duration::isPositive)
                .sorted(Comparator.reverseOrder())
                .filter(stall -> starved(rules, atLeast(stalls, stall)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    private static boolean starved(List<QuorumRule> rules, Set<String> voters) {
        return rules.stream().allMatch(rule -> rule.cannotAcknowledgeWithout(voters));
    }

    private static Set<String> atLeast(Map<String, Duration> stalls, Duration stall) {
        return stalls.entrySet().stream()
                .filter(e -> e.getValue().compareTo(stall) >= 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns how long a voter has received nothing: the shortest time that any vantage reports, or
     * zero if none reports one.
     */
    private static Duration stalledFor(Evidence evidence, String voter) {
        return evidence.of(voter).values().stream()
                .filter(s -> s.fresh() && s.answered())
                .map(s -> s.seen().stalledMillis())
                .filter(Objects::nonNull)
                .map(Duration::ofMillis)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static String line(String vantage, NodeObserved.Heartbeat heartbeat) {
        return vantage
                + ": heartbeats "
                + heartbeat.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-')
                + " for "
                + heartbeat.ageMillis()
                + " ms";
    }
}
