package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the state of an unhealthy node for an alert text. */
final class Condition {

    private Condition() {}

    /** Describes why a standby does not follow the primary, for example "refuses connections". */
    static String ofStandby(Evidence evidence, String node, String primary) {
        return evidence.state(node)
                .map(state -> answering(state, primary))
                .orElseGet(() -> describeUnreadable(evidence.of(node).values()));
    }

    /** Describes why the vantages cannot read a node's state. */
    static String describeUnreadable(Collection<AgedObservation> observations) {
        Optional<AgedObservation> newest =
                observations.stream()
                        .filter(AgedObservation::fresh)
                        .filter(observation -> !observation.answered())
                        .min(Comparator.comparing(AgedObservation::age));
        return newest.map(observation ->
                        describeOutcome(observation.seen().outcome(), observation.seen().detail()))
                .orElse("has not been probed recently");
    }

    private static String describeOutcome(ProbeOutcome outcome, @Nullable String detail) {
        String because = detail == null || detail.isBlank() ? "" : " (" + detail.strip() + ")";
        return switch (outcome) {
            case REFUSED -> "refuses connections";
            case SILENT -> "does not respond";
            case RESTARTING -> "is starting up or shutting down" + because;
            case REJECTED -> "rejects the health-monitor's login or query" + because;
            case ANSWERED -> "responds, but does not report its state";
        };
    }

    private static String answering(NodeState state, String primary) {
        if (!state.inRecovery()) {
            return StandbyNames.isFenced(state.synchronousStandbyNames())
                    ? "is running as a fenced primary"
                    : "is running as a primary";
        }
        NodeState.Receiver receiver = state.receiver();
        return receiver == null
                ? "is running, but is not connected to " + primary + " (its log says why)"
                : "is running, but is not connected to %s: %s"
                        .formatted(
                                primary,
                                receiver.status().equals("streaming")
                                        ? "it streams from "
                                                + receiver.senderHost()
                                                + ":"
                                                + receiver.senderPort()
                                        : receiver.status());
    }
}
