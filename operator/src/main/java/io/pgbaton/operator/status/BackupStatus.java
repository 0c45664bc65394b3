package io.pgbaton.operator.status;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.BackupRun;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's backups.
 *
 * @param condition the condition BackedUp
 * @param last when the last successful backup ended, or "none" or "unknown"
 */
public record BackupStatus(Finding condition, String last) {

    public static final BackupStatus NOT_CONFIGURED =
            new BackupStatus(
                    Finding.no("NotConfigured", "No backups are taken; see spec.backup."), "none");

    static final String FAILING = "BackupsFailing";

    public static BackupStatus failing(String why) {
        return new BackupStatus(Finding.no(FAILING, why), "unknown");
    }

    /**
     * Derives the state from the records in etcd.
     *
     * @param latest the most recent backup, which may be running or have failed
     * @param schedulerRuns whether a scheduler watches the archive; without one, the absence of
     *     alerts means nothing
     */
    public static BackupStatus of(
            @Nullable BackupRun succeeded,
            @Nullable BackupRun latest,
            boolean schedulerRuns,
            List<FiringAlert> alerts) {
        Instant ended = succeeded == null ? null : succeeded.ended();
        String last = ended == null ? "none" : ended.truncatedTo(ChronoUnit.SECONDS).toString();
        List<String> problems = new ArrayList<>();
        alerts.stream()
                .filter(AlertKind.Page.BACKUPS::describes)
                .forEach(alert -> problems.add("alert " + alert.alert() + ": " + alert.text()));
        if (latest != null && latest.waiting() && latest.wasStarted()) {
            problems.add("the last attempt failed, and will be repeated: " + latest.answer());
        }
        Finding condition;
        if (!problems.isEmpty()) {
            condition = Finding.no(FAILING, String.join("\n", problems));
        } else if (ended == null) {
            condition = Finding.no("NoBackupYet", "The first backup has not finished yet.");
        } else if (!schedulerRuns) {
            condition =
                    Finding.unknown(
                            "NoScheduler", "The cluster's backup-scheduler is not running.");
        } else {
            condition =
                    Finding.yes(
                            "BackedUp",
                            "The last backup ended at "
                                    + last
                                    + ", and no backup alert is firing.");
        }
        return new BackupStatus(condition, last);
    }
}
