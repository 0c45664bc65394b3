package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes evidence without any sign of a failure. No primary can be declared failed on such
 * evidence, so it may be older than any other (docs/design/decisions/0145).
 */
public final class CalmEvidence {

    public static final Duration VALIDITY = Duration.ofSeconds(4);

    /** How long a standby must have been unreachable before that is no longer news. */
    private static final Duration KNOWN_DOWN_AFTER = Duration.ofSeconds(15);

    private CalmEvidence() {}

    /**
     * Returns the evidence with the longer validity, or empty if it is not calm.
     *
     * @param primary the node that the decider last found to be a healthy primary
     */
    public static Optional<Evidence> of(Evidence evidence, String primary) {
        Map<String, Map<String, AgedObservation>> byNode = new HashMap<>();
        Set<String> primaries = new HashSet<>();
        for (var node : evidence.byNode().entrySet()) {
            Map<String, AgedObservation> byVantage = new HashMap<>();
            for (var vantage : node.getValue().entrySet()) {
                NodeObserved seen = vantage.getValue().seen();
                AgedObservation longer =
                        new AgedObservation(seen, vantage.getValue().age(), VALIDITY);
                byVantage.put(vantage.getKey(), longer);
                if (!longer.fresh()
                        || (!node.getKey().equals(primary)
                                && longer.missedFor().compareTo(KNOWN_DOWN_AFTER) >= 0)) {
                    continue;
                }
                NodeState state = seen.state();
                if (!longer.answered() || state == null) {
                    return Optional.empty();
                }
                if (!state.inRecovery()) {
                    primaries.add(node.getKey());
                }
                if (!(state.inRecovery() ? isStreaming(state) : isServing(seen))) {
                    return Optional.empty();
                }
            }
            byNode.put(node.getKey(), byVantage);
        }
        return primaries.equals(Set.of(primary))
                ? Optional.of(new Evidence(byNode))
                : Optional.empty();
    }

    /**
     * Returns whether the evidence lacks a node's state only because it is no longer calm. The
     * standbys of an idle cluster are probed so rarely that another node's failure can expire all
     * their observations until the next probe.
     */
    public static boolean awaitsProbe(Evidence evidence) {
        return evidence.byNode().values().stream()
                .map(Map::values)
                .filter(observations -> observations.stream().noneMatch(AgedObservation::fresh))
                .flatMap(Collection::stream)
                .anyMatch(expired -> expired.answered() && expired.age().compareTo(VALIDITY) <= 0);
    }

    private static boolean isStreaming(NodeState standby) {
        NodeState.Receiver receiver = standby.receiver();
        return receiver != null && VoterEvidence.isReceiving(receiver);
    }

    private static boolean isServing(NodeObserved primary) {
        NodeObserved.Heartbeat heartbeat = primary.heartbeat();
        NodeObserved.Logins logins = primary.logins();
        return (heartbeat == null || heartbeat.outcome() == HeartbeatOutcome.COMMITTED)
                && (logins == null || logins.outcome() == ProbeOutcome.ANSWERED);
    }
}
