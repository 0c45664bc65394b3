package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.Severity;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;

/**
 * An alert that a decider raises. The check that owns the alert opens or clears it on every run.
 * The {@link io.pgbaton.operations.alerts.AlertBoard} publishes an event only when the alert starts
 * firing, changes its severity, or is resolved.
 *
 * @param subject the name of the cluster or of a node
 * @param page the runbook page, relative to docs/, with a heading that is the alert's name
 */
public record Alert(RecoveryContext context, String subject, String name, String page) {

    public static final String PAGE = "refusals.md";
    public static final String BACKUPS_PAGE = "backups.md";

    /** Returns an alert about the cluster as a whole. */
    public static Alert ofCluster(RecoveryContext context, String name) {
        return new Alert(context, context.spec().name(), name, PAGE);
    }

    /** Returns an alert about the cluster's backups. */
    public static Alert ofBackups(RecoveryContext context, String name) {
        return new Alert(context, context.spec().name(), name, BACKUPS_PAGE);
    }

    public static Alert ofNode(RecoveryContext context, String node, String name) {
        return new Alert(context, node, name, PAGE);
    }

    /** Raises the alert, or updates its severity and text if it is already firing. */
    public void raise(Severity severity, String text) {
        context.events()
                .publish(
                        new AlertOpened(
                                context.spec().name(),
                                subject,
                                name,
                                severity.label(),
                                text,
                                page + "#" + name,
                                context.clock().instant()));
    }

    /** Clears the alert. A resolution is published only if etcd has the alert as firing. */
    public void clear() {
        context.events().clearAlert(subject, name);
    }

    /**
     * Resolves an alert that is known to have been firing. The resolution is published even if etcd
     * has no record of the alert, because an earlier release did not store alerts there.
     */
    public void resolve() {
        context.events()
                .publish(
                        new AlertResolved(
                                context.spec().name(), subject, name, context.clock().instant()));
    }
}
