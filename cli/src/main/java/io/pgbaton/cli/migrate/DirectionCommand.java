package io.pgbaton.cli.migrate;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationFiles;
import io.pgbaton.operations.migration.MigrationRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Requests a migration to one engine, and follows it. */
abstract class DirectionCommand extends ClusterCommand {

    private final ClusterSpec.Engine target;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Use this cluster file after the migration (default: derive one from the stored files; --dry-run prints it).")
    private @Nullable Path file;

    @Option(names = "--dry-run", description = "Run the pre-flight checks and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "Follow the migration for at most this long (default: 10m).")
    private Duration wait = Duration.ZERO;

    @Mixin private final Author author = new Author();

    DirectionCommand(Pgbaton root, ClusterSpec.Engine target) {
        super(root);
        this.target = target;
    }

    @Override
    protected final int run(Store store, String cluster) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        ClusterSpec active =
                snapshot.declaredFile()
                        .read()
                        .orElseThrow(() ->
                                new CommandException(
                                        "etcd has no cluster file for "
                                                + cluster
                                                + "; run pgbaton apply"));
        Migration migration = snapshot.value(Migration.key(cluster));
        if (migration == null && active.engine() == ClusterSpec.Engine.STREAMING) {
            throw new CommandException(
                    "cluster %s has engine: streaming and was not migrated from Patroni; a migration starts from a cluster with engine: patroni (docs/operate/patroni-migration.md)"
                            .formatted(cluster));
        }
        if (snapshot.value(Key.topology(cluster)) == null) {
            throw new CommandException(
                    "pgbaton has not adopted the Patroni cluster %s; see pgbaton status. Patroni must use pgbaton's etcd (etcd3): a separate etcd, Consul, ZooKeeper, Raft and Kubernetes are not supported (docs/operate/patroni-migration.md)"
                            .formatted(cluster));
        }
        MigrationProgress progress = new MigrationProgress(top(), store, cluster, target);
        if (active.engine() == target && (migration == null || migration.finished())) {
            return progress.alreadyFinished();
        }
        String yaml = targetFile(snapshot, active, migration);
        boolean running =
                migration != null
                        && migration.target() == target
                        && (active.engine() == target || migration.fileOf(target).equals(yaml));
        if (dryRun || !running) {
            progress.submit(
                    new MigrationRequest(
                            UUID.randomUUID().toString(),
                            author.name(),
                            now(),
                            target,
                            yaml,
                            dryRun,
                            null));
        }
        return dryRun ? progress.checksPassed(file == null ? yaml : "") : progress.follow(wait);
    }

    private String targetFile(
            ClusterSnapshot snapshot, ClusterSpec active, @Nullable Migration migration) {
        String current = snapshot.declaredFile().current().orElseThrow().yaml();
        if (active.engine() == target) {
            return current;
        }
        if (file != null) {
            return validated(
                    FileText.of(file, "specify the cluster file with -f"),
                    file.toString(),
                    active.name());
        }
        if (migration != null && !migration.targetInControl()) {
            return migration.fileOf(target);
        }
        return validated(
                migration == null
                        ? MigrationFiles.forFirstMigration(current, active)
                        : MigrationFiles.withSharedSections(migration.fileOf(target), current),
                "the derived cluster file (specify your own with -f)",
                active.name());
    }

    private String validated(String yaml, String source, String cluster) {
        ClusterFile parsed = ClusterFile.read(yaml, source);
        if (!parsed.spec().name().equals(cluster) || parsed.spec().engine() != target) {
            throw new CommandException(
                    "%s must describe the cluster after the migration, with metadata.name: %s and spec.engine: %s"
                            .formatted(source, cluster, target.name().toLowerCase(Locale.ROOT)));
        }
        return parsed.yaml();
    }
}
