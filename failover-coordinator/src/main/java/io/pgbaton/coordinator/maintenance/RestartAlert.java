package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.recovery.RecoveryContext;

/** The alert that asks an operator to restart a node, because pgbaton could not. */
public record RestartAlert(RecoveryContext context, String node) {

    /**
     * Raises the alert.
     *
     * @param reason why the node must be restarted, phrased to follow its name
     * @param obstacle why pgbaton has not done that
     * @param reclone whether the node's data must be replaced
     */
    public void raise(Severity severity, String reason, String obstacle, boolean reclone) {
        alert().raise(
                        severity,
                        "%s %s (%s): unless pgbaton node prepare is already running on that host, stop PostgreSQL there, run pgbaton node prepare --node %1$s --data DIRECTORY%s, and start PostgreSQL again"
                                .formatted(node, reason, obstacle, reclone ? " --reclone" : ""));
    }

    public void clear() {
        alert().clear();
    }

    private Alert alert() {
        return Alert.ofNode(context, node, AlertKind.RESTART_NEEDED);
    }
}
