package io.pgbaton.cli.pod;

import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.apply.ClusterFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code pgbaton pod-restore}. Needs only the repository, because the cluster that was backed up
 * may be gone.
 */
@Command(
        name = "pod-restore",
        hidden = true,
        header = "Restore a backup as the first data directory of a new cluster.",
        footer = {
            "# Recover to the end of the WAL archive",
            "pgbaton pod-restore --file source.yaml --to /var/lib/postgresql/new"
        })
public final class PodRestoreCommand implements Callable<Integer> {

    private final Pgbaton top;

    @Option(
            names = "--file",
            required = true,
            paramLabel = "FILE",
            description = "Restore from the repository in this cluster file.")
    private Path file = Path.of("");

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIRECTORY",
            description = "Create this data directory.")
    private Path to = Path.of("");

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Recover to this time instead of the end of the WAL archive.")
    private @Nullable Instant time;

    public PodRestoreCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        ClusterSpec spec =
                ClusterFile.read(
                                FileText.of(file, "specify the cluster file with --file"),
                                file.toString())
                        .spec();
        Backup backup = spec.backup();
        if (backup == null) {
            throw new CommandException(
                    file + " has no spec.backup; add the repository to restore from");
        }
        BackupTool tool = BackupTool.of(backup);
        tool.check();
        Restored copy =
                new Restore(spec, Restore.newestTimeline(tool), this::print).restoreTo(to, time);
        Restore.convertToNode(copy.data());
        print(
                "restored backup "
                        + copy.backup()
                        + (copy.newest() == null
                                ? ""
                                : " and the transactions until " + copy.newest()));
        return 0;
    }

    private void print(String line) {
        top.out().println(line);
        top.out().flush();
    }
}
