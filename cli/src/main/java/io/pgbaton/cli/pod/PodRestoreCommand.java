package io.pgbaton.cli.pod;

import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.NodeConversion;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.RestoreGoal;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.backup.TargetOptions;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.apply.ClusterFile;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    private final Pgbaton root;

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
            names = "--continue-archive",
            description =
                    "Refuse a repository that is still in use, because the new cluster will archive into it.")
    private boolean continuesArchive;

    @Mixin private final TargetOptions target = new TargetOptions();

    public PodRestoreCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        ClusterSpec spec =
                ClusterFile.read(
                                FileText.of(file, "specify the cluster file with --file"),
                                file.toString())
                        .spec();
        RestoreGoal goal =
                new RestoreGoal(target.target(), RunningCluster.NONE, null, continuesArchive);
        Restored copy =
                new Restore(DeclaredBackup.of(spec, file).spec(), goal, this::print).restoreTo(to);
        NodeConversion.convert(copy.data());
        print("restored " + copy.result(null).describe());
        return 0;
    }

    private void print(String line) {
        root.out().println(line);
        root.out().flush();
    }
}
