package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Raises the alert {@code grants-missing} while the monitor role lacks the privilege to read the
 * replication status. If the primary died, no monitor could confirm that its voters are
 * disconnected, so no failover would start.
 */
public final class GrantsAlert {

    private final RecoveryContext context;
    private final Alert alert;

    public GrantsAlert(RecoveryContext context) {
        this.context = context;
        this.alert = Alert.ofCluster(context, AlertKind.GRANTS_MISSING);
    }

    /**
     * Raises or clears the alert. Call this method at every check of a cluster whose primary is
     * serving clients.
     */
    public void check(Evidence evidence) {
        SortedSet<String> unread = new TreeSet<>();
        for (ClusterSpec.Node node : context.spec().nodes()) {
            evidence.state(node.name())
                    .filter(GrantsAlert::hides)
                    .ifPresent(state -> unread.add(node.name()));
        }
        if (unread.isEmpty()) {
            alert.clear();
        } else {
            alert.raise(
                    Severity.CRITICAL,
                    "the monitor role lacks the privilege to read the replication status on "
                            + String.join(", ", unread)
                            + ", so no failover would start; run the grants again on the primary");
        }
    }

    private static boolean hides(NodeState state) {
        NodeState.Receiver receiver = state.receiver();
        return receiver != null && receiver.status().equals(NodeState.HIDDEN)
                || state.senders().stream().anyMatch(s -> s.state().equals(NodeState.HIDDEN));
    }
}
