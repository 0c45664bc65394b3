package io.pgbaton.operator.status;

import io.pgbaton.operator.resource.BatonClusterStatus;
import io.pgbaton.operator.resource.BatonClusterStatus.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives Kubernetes events from the changes of one resource's status. */
public final class StatusEvents {

    /** The conditions whose status True is the normal state. */
    private static final Set<String> NORMALLY_TRUE =
            Set.of(
                    StatusReport.ACCEPTED,
                    StatusReport.READY,
                    StatusReport.HEALTHY,
                    StatusReport.FAILOVER_POSSIBLE);

    /** One event. */
    public record Notice(boolean warning, String reason, String message) {}

    /** The last known primary. The status names none while etcd is unavailable. */
    private @Nullable String primary;

    /** Returns the events for the next change of the status. */
    public List<Notice> between(@Nullable BatonClusterStatus before, BatonClusterStatus after) {
        List<Notice> notices = new ArrayList<>();
        if (before == null) {
            return after
                    .condition(StatusReport.ACCEPTED)
                    .filter(accepted -> accepted.status().equals("False"))
                    .map(StatusEvents::notice)
                    .stream()
                    .toList();
        }
        if (before.primary() != null) {
            primary = before.primary();
        }
        if (primary != null && after.primary() != null && !after.primary().equals(primary)) {
            notices.add(
                    new Notice(
                            false,
                            "PrimaryChanged",
                            after.primary() + " has replaced " + primary + " as the primary."));
        }
        if (!after.lastBackup().equals(before.lastBackup())
                && isBackedUp(before)
                && isBackedUp(after)) {
            notices.add(
                    new Notice(
                            false,
                            "BackupCompleted",
                            "A backup ended at " + after.lastBackup() + "."));
        }
        after.conditions().stream()
                .filter(now ->
                        before.condition(now.type())
                                .filter(old ->
                                        old.status().equals(now.status())
                                                && old.reason().equals(now.reason()))
                                .isEmpty())
                .map(StatusEvents::notice)
                .forEach(notices::add);
        return notices;
    }

    private static boolean isBackedUp(BatonClusterStatus status) {
        return status.condition(StatusReport.BACKED_UP)
                .filter(one -> one.status().equals("True"))
                .isPresent();
    }

    private static Notice notice(Condition condition) {
        boolean failed =
                condition.reason().equals(BackupStatus.FAILING)
                        || (condition.type().equals(StatusReport.CONFIGURED)
                                && condition.status().equals("False"));
        return new Notice(
                failed
                        || (NORMALLY_TRUE.contains(condition.type())
                                && !condition.status().equals("True")),
                condition.reason(),
                condition.type() + " is " + condition.status() + ": " + condition.message());
    }
}
