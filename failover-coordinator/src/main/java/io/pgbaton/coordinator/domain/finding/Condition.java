package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.domain.Sighting;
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
                .orElseGet(() -> silent(evidence.of(node).values()));
    }

    /** Describes why the vantages cannot read a node's state. */
    static String silent(Collection<Sighting> sightings) {
        Optional<Sighting> newest =
                sightings.stream()
                        .filter(Sighting::fresh)
                        .filter(sighting -> !sighting.answered())
                        .min(Comparator.comparing(Sighting::age));
        return newest.map(sighting -> words(sighting.seen().outcome(), sighting.seen().detail()))
                .orElse("was not looked at lately");
    }

    private static String words(ProbeOutcome outcome, @Nullable String detail) {
        String because = detail == null || detail.isBlank() ? "" : " (" + detail.strip() + ")";
        return switch (outcome) {
            case REFUSED -> "refuses connections";
            case SILENT -> "does not answer";
            case RESTARTING -> "starts up or shuts down" + because;
            case REJECTED -> "does not let the health-monitor in" + because;
            case ANSWERED -> "answers, and does not say how it goes";
        };
    }

    private static String answering(NodeState state, String primary) {
        if (!state.inRecovery()) {
            return StandbyNames.isFenced(state.synchronousStandbyNames())
                    ? "is fenced, and runs as a primary"
                    : "runs as a primary";
        }
        NodeState.Receiver receiver = state.receiver();
        return receiver == null
                ? "runs, and is not connected to " + primary + " (its log says why)"
                : "runs, and is not connected to %s: %s"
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
