package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;

/**
 * An alert of a decider's. Whoever looks after it says with each look whether it stands: the {@link
 * io.pgbaton.operations.alerts.AlertBoard} tells it once, again when its severity changes, and once
 * when it is over.
 *
 * @param subject the cluster's own name, or a node's
 * @param page that says what to do, relative to docs/; it has a heading of the alert's name
 */
public record Alert(RecoveryContext context, String subject, String name, String page) {

    public static final String PAGE = "refusals.md";
    public static final String BACKUPS_PAGE = "backups.md";

    /** About the cluster itself. */
    public static Alert ofCluster(RecoveryContext context, String name) {
        return new Alert(context, context.spec().name(), name, PAGE);
    }

    /** About the cluster's backups. */
    public static Alert ofBackups(RecoveryContext context, String name) {
        return new Alert(context, context.spec().name(), name, BACKUPS_PAGE);
    }

    public static Alert ofNode(RecoveryContext context, String node, String name) {
        return new Alert(context, node, name, PAGE);
    }

    /** It stands. */
    public void open(String severity, String text) {
        context.events()
                .publish(
                        new AlertOpened(
                                context.spec().name(),
                                subject,
                                name,
                                severity,
                                text,
                                page + "#" + name,
                                context.clock().instant()));
    }

    /** It does not stand: told where the store says that it did. */
    public void clear() {
        context.events().clearAlert(subject, name);
    }

    /**
     * It is over, and was known to stand: told even where the store has nothing of it, since an
     * earlier release kept no alerts there.
     */
    public void resolve() {
        context.events()
                .publish(
                        new AlertResolved(
                                context.spec().name(), subject, name, context.clock().instant()));
    }
}
