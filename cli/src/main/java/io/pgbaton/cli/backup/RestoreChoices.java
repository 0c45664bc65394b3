package io.pgbaton.cli.backup;

import io.pgbaton.backup.BackupChains;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code pgbaton restore} without options: shows the possible recovery targets and the estimated
 * recovery times.
 */
record RestoreChoices(Pgbaton root, Store store, String cluster) {

    private static final String USAGE_HINT =
            """
            restore a separate copy:    pgbaton restore --to DIRECTORY --time TIME
            restore the cluster itself: pgbaton restore --in-place --time TIME
            --latest instead of --time: recover to the end of the WAL archive\
            """;

    /** Prints the backups that can be restored, and returns the exit status. */
    int show(Instant now) {
        BackupTool tool = BackupTool.of(DeclaredBackup.of(store, cluster).backup());
        tool.check();
        List<TakenBackup> backups =
                tool.repositories().stream().flatMap(each -> each.list().stream()).toList();
        if (root.json()) {
            root.printJson(Map.of("cluster", cluster, "backups", backups));
            return backups.isEmpty() ? 1 : 0;
        }
        BackupChains chains = new BackupChains(backups);
        Optional<Instant> oldest = oldest(backups);
        if (oldest.isEmpty()) {
            root.err().println("pgbaton: nothing can be restored yet; run: pgbaton backup now");
            return 1;
        }
        root.out().println("you can restore to any time since " + Times.since(oldest.get(), now));
        walMissingAlert()
                .ifPresent(
                        why -> root.out().println("except for a gap in the WAL archive: " + why));
        DeclaredBackup.beforeLastUpgrade(store, cluster)
                .flatMap(left -> oldest(BackupTool.of(left.backup()).list()))
                .ifPresent(since ->
                        root.out()
                                .println(
                                        "with --to, you can also restore the version before the major upgrade, to any time since "
                                                + Times.since(since, now)));
        Table table = new Table("FROM", "BACKUP", ">SIZE", ">ESTIMATED TIME");
        backups.forEach(backup ->
                table.row(
                        Times.seconds(backup.ended()),
                        backup.label() + (chains.isIntact(backup) ? "" : ", DAMAGED"),
                        (backup.size() >> 20) + " MB",
                        estimateRestoreTime(backup, backups)));
        root.out().println("\n" + table + "\n\n" + USAGE_HINT);
        return 0;
    }

    private static Optional<Instant> oldest(List<TakenBackup> backups) {
        return backups.stream()
                .filter(new BackupChains(backups)::isIntact)
                .map(TakenBackup::earliestTarget)
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the text of the wal-missing alert, if it is firing. The backup-scheduler checks the
     * WAL archive for gaps continuously.
     */
    private Optional<String> walMissingAlert() {
        return store.get(Key.alert(cluster, AlertKind.WAL_MISSING.label(), cluster))
                .map(Versioned::value)
                .map(alert -> alert.text());
    }

    /**
     * Estimates the time to restore a backup by scaling the last drill's duration to the backup's
     * size.
     */
    private String estimateRestoreTime(TakenBackup backup, List<TakenBackup> backups) {
        BackupRun.DrillResult proof =
                store.get(BackupKeys.run(cluster, RunKind.DRILL))
                        .map(run -> run.value().proof())
                        .orElse(null);
        if (proof == null) {
            return "-";
        }
        return backups.stream()
                .filter(drilled -> drilled.label().equals(proof.backup()) && drilled.size() > 0)
                .findFirst()
                .map(drilled -> proof.took().toMillis() * (double) backup.size() / drilled.size())
                .map(millis -> formatDuration(Duration.ofMillis(millis.longValue())))
                .orElse("-");
    }

    private static String formatDuration(Duration takes) {
        return takes.toMinutes() < 2 ? takes.toSeconds() + 1 + " s" : takes.toMinutes() + " min";
    }
}
