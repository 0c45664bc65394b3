package io.pgbaton.cli.backup;

import io.pgbaton.backup.BackupTool;
import io.pgbaton.backup.DeclaredBackup;
import io.pgbaton.backup.Restore;
import io.pgbaton.backup.Restored;
import io.pgbaton.cli.Author;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.NodeQuestions;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.Trouble;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cli.WrongUsage;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.orders.RestoreOrders;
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
        header =
                "Has the cluster as it was at a moment: a copy in a folder, or the cluster itself.",
        description = {
            "",
            "Without an option it shows what can be restored, and how long it would take.",
            "",
            "--to makes a copy in a folder on this host, and leaves the cluster alone. The copy is complete"
                    + " and shut down when the command ends; it has settings of its own, by which it archives"
                    + " nowhere, follows nobody and listens on a socket in its folder only. Another moment is"
                    + " tried by the same command with another --time: in the same folder only what differs"
                    + " is replaced.",
            "",
            "--in-place puts the cluster itself back. What was committed after that moment is lost. It"
                    + " shows what it will do, has the cluster's name typed, and goes on by itself once it has"
                    + " begun, whether this command waits or not.",
            "",
            "Exit status: 0 it is there, 1 not."
        })
public final class RestoreCommand implements Callable<Integer> {

    private final Pgbaton top;

    @Option(
            names = "--to",
            paramLabel = "FOLDER",
            description = "Where the copy goes: a folder that is empty, or does not exist.")
    private @Nullable Path to;

    @Option(names = "--in-place", description = "The cluster itself goes back.")
    private boolean inPlace;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "The last commits that it has are of then, for example 2026-11-22T02:57:00+01:00.")
    private @Nullable Instant time;

    @Option(names = "--latest", description = "It has every commit that was archived.")
    private boolean latest;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "With --in-place: the cluster file, where etcd has lost it.")
    private @Nullable Path file;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description =
                    "With --in-place: who reads the repository, and is the primary then (default: the"
                            + " present one).")
    private @Nullable String node;

    @Option(
            names = "--gone",
            paramLabel = "NODE",
            split = ",",
            description =
                    "With --in-place, or alone while that runs: nodes that cannot take part. You have"
                            + " made sure that they are off.")
    private Set<String> gone = Set.of();

    @Option(
            names = "--discard",
            description =
                    "With --in-place, or alone while that runs: old data may be deleted where there is no"
                            + " room for them beside the new ones.")
    private boolean discard;

    @Option(
            names = "--cancel",
            description =
                    "Take back a restore in place that has not ended: the nodes go on with the data that"
                            + " they had.")
    private boolean cancel;

    @Mixin private final TypedConfirmation confirmation = new TypedConfirmation();

    @Mixin private final Author author = new Author();

    public RestoreCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        check();
        try (Store store = top.store()) {
            String cluster = file == null ? top.cluster(store) : declared(store, file);
            if (cancel) {
                return inPlace(store, cluster).cancel(author.name());
            }
            if (inPlace) {
                return inPlace(store, cluster)
                        .run(new RestoreOrders.Wish(author.name(), time, node, gone, discard));
            }
            if (discard || !gone.isEmpty()) {
                return inPlace(store, cluster).allow(gone, discard);
            }
            return to == null
                    ? new RestoreChoices(top, store, cluster).show(now())
                    : copy(store, cluster, to);
        }
    }

    private InPlaceRestore inPlace(Store store, String cluster) {
        return new InPlaceRestore(top, store, cluster, confirmation);
    }

    private Instant now() {
        return top.external().clock().instant();
    }

    private void check() {
        boolean moment = latest || time != null;
        if (cancel && (moment || inPlace || to != null)) {
            throw new WrongUsage("--cancel takes back the restore that runs; leave the rest out");
        }
        if (to != null && inPlace) {
            throw new WrongUsage(
                    "say where: either --to FOLDER, beside the cluster, or --in-place");
        }
        if (moment && to == null && !inPlace) {
            throw new WrongUsage(
                    "say where: --to FOLDER makes a copy, --in-place puts the cluster back");
        }
        if ((to != null || inPlace) && latest == (time != null)) {
            throw new WrongUsage("say until when: either --time TIME or --latest");
        }
        if (!inPlace && (file != null || node != null)
                || to != null && (discard || !gone.isEmpty())) {
            throw new WrongUsage("--file, --node, --gone and --discard go with --in-place");
        }
        if (time != null && time.isAfter(now())) {
            throw new WrongUsage("--time " + time + " is yet to come; --latest has all there is");
        }
    }

    /** Stores the cluster file in etcd, which may be empty, and returns the cluster's name. */
    private String declared(Store store, Path path) {
        ClusterFile declared =
                ClusterFile.read(
                        FileText.of(path, "name the cluster file with -f"), path.toString());
        switch (declared.check(store, null)) {
            case Refused refused -> throw new Trouble(refused.told());
            case Admitted admitted -> {
                if (!admitted.inForce() && admitted.store(author.name(), now()).isEmpty()) {
                    throw new Trouble("somebody else declares this cluster now; run this again");
                }
            }
        }
        return declared.spec().name();
    }

    private int copy(Store store, String cluster, Path folder) {
        DeclaredBackup declared = DeclaredBackup.of(store, cluster);
        Path data = Restore.free(folder);
        Instant moment = time;
        Restore restore =
                DeclaredBackup.left(store, cluster)
                        .filter(left -> moment != null && !declared.leadsTo(moment))
                        .map(this::ofTheLeftVersion)
                        .orElseGet(() -> ofThePresent(store, cluster, declared.spec()));
        Restored copy = restore.to(data, time);
        if (top.json()) {
            top.printJson(copy);
        } else {
            top.out().println(told(cluster, copy));
        }
        return 0;
    }

    private Restore ofThePresent(Store store, String cluster, ClusterSpec spec) {
        Topology topology =
                store.get(Key.topology(cluster))
                        .map(Versioned::value)
                        .orElseThrow(
                                () -> new Trouble("cluster " + cluster + " is not adopted yet"));
        Restoration last = store.get(Key.restoration(cluster)).map(Versioned::value).orElse(null);
        tell("asking " + topology.primary() + " for its newest WAL");
        if (!NodeQuestions.newestArchived(spec, topology.primary())) {
            top.err()
                    .println(
                            "pgbaton: "
                                    + topology.primary()
                                    + " did not archive its newest WAL; the copy has what was archived before");
        }
        int timeline = Restoration.timelineAt(last, time, topology.timeline());
        return new Restore(spec, timeline, this::tell);
    }

    /**
     * Prepares a restore from the backups of the version before a major upgrade. Their newest
     * timeline is the right one: only sealed timelines were archived, and no more will be.
     */
    private Restore ofTheLeftVersion(DeclaredBackup left) {
        tell("taking the backups from before the major upgrade, which lead there");
        return new Restore(
                left.spec(), Restore.newestTimeline(BackupTool.of(left.backup())), this::tell);
    }

    private void tell(String doing) {
        if (!top.json()) {
            top.out().println("  " + doing);
            top.out().flush();
        }
    }

    private static String told(String cluster, Restored copy) {
        Instant newest = copy.newest();
        return """
        a copy of %s is in %s, after %s
        its last transaction is of %s
        start it, and connect to it:
          %s
          psql -h %s -U %s postgres"""
                .formatted(
                        cluster,
                        copy.data(),
                        RunOutput.seconds(copy.took()),
                        newest == null ? "the backup " + copy.backup() : Times.millis(newest),
                        copy.start(),
                        copy.data(),
                        copy.superuser());
    }
}
