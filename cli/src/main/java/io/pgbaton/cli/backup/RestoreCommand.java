package io.pgbaton.cli.backup;

import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.requests.RestoreRequests;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton restore}. */
@Command(
        name = "restore",
        header = "Restore to a point in time (PITR), into a directory or in place.",
        description = {
            "",
            "Without options, the command shows the possible recovery targets and the estimated recovery time.",
            "",
            "--to restores a copy into a directory on this host, and does not affect the cluster. When the command ends,"
                    + " the copy is complete and shut down. It is configured not to archive WAL or replicate, and listens only on a"
                    + " Unix socket in its directory. To try another recovery target, run the command again with the same directory"
                    + " and another --time; only the files that differ are replaced.",
            "",
            "--in-place restores the cluster itself. All commits after the recovery target are lost."
                    + " The command shows its plan and asks you to type the cluster's name. Once started, the"
                    + " restore continues even if you interrupt the command.",
            "",
            "Exit status: 0 the restore succeeded, 1 otherwise."
        },
        footer = {
            "# Restore a copy up to a transaction, without etcd and without affecting the cluster",
            "pgbaton restore --to /srv/copy -f cluster.yaml --before-xid 48213",
            "# Restore the cluster itself, and discard all later commits",
            "pgbaton restore --in-place --time 2026-11-22T02:57:00+01:00"
        })
public final class RestoreCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = "--to",
            paramLabel = "DIRECTORY",
            description =
                    "Restore a copy into this directory, which must be empty, missing, or an earlier copy.")
    private @Nullable Path to;

    @Option(
            names = "--in-place",
            description = "Restore the cluster itself, replacing the data on all nodes.")
    private boolean inPlace;

    @Mixin private final TargetOptions targetOptions = new TargetOptions();

    @Option(names = "--latest", description = "Recover to the end of the WAL archive.")
    private boolean latest;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Read the cluster file from FILE. With --to, etcd is then not used; with --in-place, the file is stored in etcd.")
    private @Nullable Path file;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description =
                    "With --in-place: restore from the repository on this node, which becomes the primary (default: the current primary).")
    private @Nullable String node;

    @Option(
            names = "--gone",
            paramLabel = "NODE",
            split = ",",
            description =
                    "With --in-place, or alone during an in-place restore: continue without"
                            + " these nodes. Make sure first that they are powered off.")
    private Set<String> gone = Set.of();

    @Option(
            names = "--discard",
            description =
                    "With --in-place, or alone during an in-place restore: delete a node's old data if there"
                            + " is not enough disk space for both the old and the restored data.")
    private boolean discard;

    @Option(
            names = "--cancel",
            description =
                    "Cancel the in-place restore in progress. The nodes resume with their previous data.")
    private boolean cancel;

    @Mixin private final TypedConfirmation confirmation = new TypedConfirmation();

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    public RestoreCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        RecoveryTarget target = targetOptions.target();
        check(target);
        if (to != null && file != null) {
            return new CopyRestore(root, to, target)
                    .run(DeclaredBackup.of(read(file).spec(), file).spec());
        }
        try (Store store = root.store()) {
            String cluster = file == null ? root.cluster(store) : storeClusterFile(store, file);
            if (cancel) {
                return inPlace(store, cluster).cancel(author.requester(reason.text()));
            }
            if (inPlace) {
                return inPlace(store, cluster)
                        .run(
                                new RestoreRequests.RestoreParameters(
                                        author.requester(reason.text()),
                                        target,
                                        node,
                                        gone,
                                        discard));
            }
            if (discard || !gone.isEmpty()) {
                return inPlace(store, cluster)
                        .allow(author.requester(reason.text()), gone, discard);
            }
            return to == null
                    ? new RestoreChoices(root, store, cluster).show(now())
                    : new CopyRestore(root, to, target).run(store, cluster);
        }
    }

    private InPlaceRestore inPlace(Store store, String cluster) {
        return new InPlaceRestore(root, store, cluster, confirmation);
    }

    private Instant now() {
        return root.external().clock().instant();
    }

    private void check(RecoveryTarget target) {
        boolean moment = latest || !target.equals(RecoveryTarget.LATEST);
        if (cancel && (moment || inPlace || to != null)) {
            throw new UsageException(
                    "--cancel cannot be combined with --to, --in-place or a recovery target");
        }
        if (to != null && inPlace) {
            throw new UsageException(
                    "specify only one destination: --to DIRECTORY for a copy, or --in-place");
        }
        if (moment && to == null && !inPlace) {
            throw new UsageException(
                    "specify a destination: --to DIRECTORY restores a copy, --in-place restores the cluster itself");
        }
        if ((to != null || inPlace) && latest != target.latest()) {
            throw new UsageException(
                    "specify one recovery target: --time, --lsn, --before-xid, --restore-point or --latest");
        }
        if (!inPlace && node != null || to != null && (discard || !gone.isEmpty())) {
            throw new UsageException("--node, --gone and --discard apply only to --in-place");
        }
        if (file != null && to == null && !inPlace) {
            throw new UsageException("--file applies only to --to and --in-place");
        }
        Instant time = target.time();
        if (time != null && time.isAfter(now())) {
            throw new UsageException(
                    "--time "
                            + time
                            + " is in the future; use --latest to recover to the end of the WAL archive");
        }
    }

    /** Stores the cluster file in etcd, which may be empty, and returns the cluster's name. */
    private String storeClusterFile(Store store, Path path) {
        ClusterFile declared = read(path);
        switch (declared.check(store, null)) {
            case Refused refused -> throw new CommandException(refused.message());
            case Admitted admitted -> {
                if (!admitted.stillApplies()
                        && admitted.store(author.requester(reason.text()), now()).isEmpty()) {
                    throw new CommandException(
                            "the cluster file was changed concurrently; run the command again");
                }
            }
        }
        return declared.spec().name();
    }

    private static ClusterFile read(Path path) {
        return ClusterFile.read(
                FileText.of(path, "specify the cluster file with -f"), path.toString());
    }
}
