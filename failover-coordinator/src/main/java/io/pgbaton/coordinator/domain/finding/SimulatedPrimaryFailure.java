package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Simulates the evidence for a primary that has been dead for a long time: every vantage that
 * observes it now is refused, and no standby receives anything from it. A vantage that reports
 * nothing now reports nothing in the simulation either.
 */
final class SimulatedPrimaryFailure {

    /** A duration longer than any timeout that the cluster file can set. */
    private static final Duration BEYOND_ALL_TIMEOUTS = Duration.ofDays(1);

    private SimulatedPrimaryFailure() {}

    static Evidence of(String primary, Evidence now) {
        Map<String, Map<String, AgedObservation>> then = new HashMap<>();
        now.byNode()
                .forEach((node, seen) -> {
                    Map<String, AgedObservation> of = new HashMap<>();
                    seen.forEach((vantage, observation) ->
                            of.put(
                                    vantage,
                                    new AgedObservation(
                                            node.equals(primary)
                                                    ? refused(observation.seen())
                                                    : cutOff(observation.seen()),
                                            observation.age(),
                                            observation.validity())));
                    then.put(node, of);
                });
        return new Evidence(then);
    }

    private static NodeObserved refused(NodeObserved seen) {
        return new NodeObserved(
                seen.cluster(),
                seen.vantage(),
                seen.node(),
                seen.at(),
                ProbeOutcome.REFUSED,
                seen.at().minus(BEYOND_ALL_TIMEOUTS),
                BEYOND_ALL_TIMEOUTS.toMillis(),
                Integer.MAX_VALUE,
                BEYOND_ALL_TIMEOUTS.toMillis(),
                seen.latencyMillis(),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static NodeObserved cutOff(NodeObserved seen) {
        NodeState state = seen.state();
        NodeState.Receiver receiver = state == null ? null : state.receiver();
        if (state == null || receiver == null || receiver.status().equals(NodeState.HIDDEN)) {
            return seen;
        }
        return new NodeObserved(
                seen.cluster(),
                seen.vantage(),
                seen.node(),
                seen.at(),
                seen.outcome(),
                seen.outcomeSince(),
                seen.outcomeAgeMillis(),
                seen.outcomeCount(),
                seen.missingMillis(),
                seen.latencyMillis(),
                seen.detail(),
                new NodeState(
                        state.inRecovery(),
                        state.timeline(),
                        state.writeLsn(),
                        state.receiveLsn(),
                        state.replayLsn(),
                        state.replayPaused(),
                        state.readOnly(),
                        state.synchronousStandbyNames(),
                        state.promised(),
                        state.systemIdentifier(),
                        state.serverVersion(),
                        state.pendingRestart(),
                        null,
                        state.senders(),
                        state.heartbeats(),
                        state.lagSeconds(),
                        state.delayed(),
                        state.limitTooLow(),
                        state.logicalDecoding(),
                        state.commitsLocally()),
                seen.heartbeat(),
                BEYOND_ALL_TIMEOUTS.toMillis(),
                null,
                null);
    }
}
