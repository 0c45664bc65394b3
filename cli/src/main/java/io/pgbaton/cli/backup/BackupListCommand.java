package io.pgbaton.cli.backup;

import io.pgbaton.backup.BackupChains;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.Schedule;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code pgbaton backup list}. */
@Command(
        name = "list",
        header =
                "List the backups in the repository, and the results of the last backup and drill.",
        description = {
            "",
            "The command reads the repository from this host, using the file in spec.backup.repository.",
            "",
            "Restoring an incremental backup also requires the backup shown under DEPENDS ON, and any that this one depends on.",
            "",
            "Exit status: 0 the repository was read, 1 otherwise."
        },
        footer = {
            "# List the backups of the cluster orders",
            "pgbaton backup list --cluster orders"
        })
final class BackupListCommand extends ClusterCommand {

    BackupListCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        DeclaredBackup declared = DeclaredBackup.of(store, cluster);
        Map<RunKind, BackupRun> runs = new HashMap<>();
        for (RunKind kind : RunKind.values()) {
            store.get(BackupKeys.run(cluster, kind))
                    .map(Versioned::value)
                    .ifPresent(run -> runs.put(kind, run));
        }
        BackupTool tool = BackupTool.of(declared.backup());
        tool.check();
        List<BackupTool> repositories = tool.repositories();
        if (top().json()) {
            List<TakenBackup> backups =
                    repositories.stream().flatMap(each -> each.list().stream()).toList();
            top().printJson(Map.of("cluster", cluster, "backups", backups, "runs", runs));
            return 0;
        }
        repositories.forEach(this::print);
        print("backup", nextBackup(declared.backup()), runs.get(RunKind.BACKUP));
        print("drill", next(declared.backup().drills()), runs.get(RunKind.DRILL));
        return 0;
    }

    private String nextBackup(Backup backup) {
        Schedule incremental = backup.incremental();
        return next(backup.schedule())
                + (incremental == null
                        ? ""
                        : ", incremental " + Times.until(incremental.nextDueAfter(now()), now()));
    }

    private String next(@Nullable Schedule schedule) {
        return schedule == null
                ? "not scheduled"
                : "next " + Times.until(schedule.nextDueAfter(now()), now());
    }

    private void print(BackupTool repository) {
        if (!repository.repository().isEmpty()) {
            top().out().println(repository.repository() + ":");
        }
        List<TakenBackup> backups = repository.list();
        BackupChains chains = new BackupChains(backups);
        Table table =
                new Table(
                        "BACKUP",
                        "TYPE",
                        "DEPENDS ON",
                        "ENDED",
                        "TIMELINE",
                        ">SIZE",
                        ">STORED",
                        "PAGES");
        backups.forEach(backup ->
                table.row(
                        backup.label(),
                        backup.full() ? "full" : "incremental",
                        Objects.requireNonNullElse(backup.base(), ""),
                        Times.since(backup.ended(), now()),
                        Integer.toString(backup.timeline()),
                        (backup.size() >> 20) + " MB",
                        (backup.stored() >> 20) + " MB",
                        pages(backup, chains)));
        top().out().println(backups.isEmpty() ? "no backups yet; run: pgbaton backup now" : table);
    }

    private static String pages(TakenBackup backup, BackupChains chains) {
        if (!chains.isComplete(backup)) {
            return "REQUIRED BACKUP MISSING";
        }
        return chains.isIntact(backup) ? "intact" : "CHECKSUM ERRORS";
    }

    private void print(String noun, String next, @Nullable BackupRun run) {
        top().out().println("%-6s  %s%s".formatted(noun, next, run == null ? "" : last(run)));
    }

    private String last(BackupRun run) {
        return "; last run: %s, requested by %s at %s: %s"
                .formatted(
                        run.state().name().toLowerCase(Locale.ROOT),
                        run.author(),
                        Times.since(run.asked(), now()),
                        run.answer());
    }
}
