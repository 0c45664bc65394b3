package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;

/**
 * An alert that a decider raises. The check that owns the alert opens or clears it on every run.
 * The {@link io.pgbaton.operations.alerts.AlertBoard} publishes an event only when the alert starts
 * firing, changes its severity, or is resolved.
 *
 * @param subject the name of the cluster or of a node
 */
public record Alert(RecoveryContext context, String subject, AlertKind kind) {

    /** Returns an alert about the cluster as a whole. */
    public static Alert ofCluster(RecoveryContext context, AlertKind kind) {
        return new Alert(context, context.spec().name(), kind);
    }

    public static Alert ofNode(RecoveryContext context, String node, AlertKind kind) {
        return new Alert(context, node, kind);
    }

    /** Raises the alert, or updates its severity and text if it is already firing. */
    public void raise(Severity severity, String text) {
        context.events()
                .publish(
                        new AlertOpened(
                                context.spec().name(),
                                subject,
                                kind.label(),
                                severity.label(),
                                text,
                                kind.runbook(),
                                context.clock().instant()));
    }

    /** Clears the alert. A resolution is published only if etcd has the alert as firing. */
    public void clear() {
        context.events().clearAlert(subject, kind.label());
    }
}
