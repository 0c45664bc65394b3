package io.pgbaton.cli.apply;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Trouble;
import io.pgbaton.cli.WrongUsage;
import io.pgbaton.cli.backup.ArchiveReport;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.DocumentKind;
import io.pgbaton.cluster.spec.Documents;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.AdoptionWait;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.ReceiverFile;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.apply.ServerReport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton apply}. */
@Command(
        name = "apply",
        header = "Declares a cluster, or a receiver of alerts, by a file, or changes it.",
        description = {
            "",
            "The file is checked first; if anything is wrong with it all of that is told and what was"
                    + " applied before stays in force. Then it is stored in etcd.",
            "",
            "A server at a new or changed address is contacted first, and must be identified as its node.",
            "",
            "A new cluster is adopted by the failover-coordinator: the command waits for that, and tells"
                    + " why when it is refused. --dry-run stores nothing and shows what would change.",
            "",
            "Exit status: 0 it is in force, or stored where nothing is waited for (with --dry-run: it could"
                    + " be; with --offline: it reads), 1 it is not."
        })
public final class ApplyCommand implements Callable<Integer> {

    private final Pgbaton top;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description =
                    "The file, or - for standard input; see docs/cluster-file.md, for receivers"
                            + " docs/gateway.md. It may have several documents.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--offline",
            description =
                    "Only check the file by itself, without etcd, nodes or passwords, and say what is left"
                            + " unchecked.")
    private boolean offline;

    @Mixin private final Author author = new Author();

    @Mixin private final TrustOptions override = new TrustOptions();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "How long to wait for the coordinator to adopt a new cluster, or to identify a server that cannot be checked from this host; 0s does not wait (default: 30s).")
    private Duration wait = Duration.ofSeconds(30);

    @Option(
            names = "--recover",
            paramLabel = "CLUSTER",
            description =
                    "etcd was lost, or put back from an older copy: go on by what the nodes have on"
                            + " record. The cluster's name, typed, is your consent.")
    private @Nullable String recover;

    @Option(
            names = "--tool",
            paramLabel = "NAME",
            converter = ToolName.class,
            description =
                    "For a playbook or another tool that applies its file again and again: change only what"
                            + " differs from the file that NAME applied last, and leave what others have set"
                            + " since.")
    private @Nullable String tool;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description =
                    "Of a cluster with two sites: the one whose etcd this is. Needed the first time (docs/sites.md).")
    private @Nullable String site;

    public ApplyCommand(Pgbaton top) {
        this.top = top;
    }

    /** Parses all documents of the file, and only then applies them in order. */
    @Override
    public Integer call() {
        if (offline && (dryRun || recover != null || tool != null || site != null)) {
            throw new WrongUsage(
                    "--offline asks no etcd; leave --dry-run, --recover, --tool and --site out");
        }
        if (!override.trust().nodes().isEmpty() && offline) {
            throw new WrongUsage("--offline contacts no server; leave --trust out");
        }
        List<String> documents = Documents.of(FileText.of(file, "name the cluster file with -f"));
        if (documents.size() > 1 && top.json()) {
            throw new Trouble(
                    "%s has %d documents; with --json apply each from a file of its own"
                            .formatted(file, documents.size()));
        }
        return documents.stream().map(this::read).toList().stream()
                .mapToInt(IntSupplier::getAsInt)
                .max()
                .orElseThrow();
    }

    /** Parses one document and returns the action that applies it and yields the exit status. */
    private IntSupplier read(String yaml) {
        if (DocumentKind.of(yaml) == DocumentKind.RECEIVER) {
            if (tool != null) {
                throw new Trouble(
                        file + " declares a receiver; --tool is for clusters: leave it out");
            }
            ReceiverFile declared = ReceiverFile.read(yaml, file.toString());
            if (offline) {
                return () -> new OfflineOutput(top).receiver(declared.spec().name());
            }
            return () ->
                    new ReceiverDeclaration(top, dryRun)
                            .apply(declared, file.toString(), author.name());
        }
        ClusterFile declared = ClusterFile.read(yaml, file.toString());
        return () -> apply(declared);
    }

    private int apply(ClusterFile declared) {
        String cluster = declared.spec().name();
        String named = top.namedCluster();
        if (named != null && !named.equals(cluster)) {
            throw new Trouble(
                    file
                            + " declares "
                            + cluster
                            + ", not "
                            + named
                            + "; leave --cluster out or name the right file");
        }
        if (offline) {
            return new OfflineOutput(top).cluster(cluster);
        }
        ClusterFile placed = site == null ? declared : declared.at(site);
        ClusterFile wanted = tool == null ? placed : placed.by(tool);
        try (Store store = top.store()) {
            return switch (wanted.check(store, recover)) {
                case Refused refused -> throw new Trouble(refused.told());
                case Admitted admitted -> {
                    ServerReport servers = new ServerChecks(top, admitted).run(override.trust());
                    yield dryRun ? preview(admitted) : apply(store, admitted, servers);
                }
            };
        }
    }

    private int apply(Store store, Admitted admitted, ServerReport servers) {
        int exit = store(store, admitted, servers);
        if (exit == 0) {
            admitted.unwatched().ifPresent(why -> top.err().println("pgbaton: " + why));
            admitted.unverified().ifPresent(why -> top.err().println("pgbaton: " + why));
            ArchiveReport.tell(top, admitted.before(), admitted.spec());
        }
        return exit;
    }

    private int store(Store store, Admitted admitted, ServerReport servers) {
        String cluster = admitted.spec().name();
        List<String> changes = admitted.changes();
        if (admitted.inForce() && servers.trust().nodes().isEmpty()) {
            admitted.remember(author.name(), now());
            report(cluster, "unchanged", changes, "");
            return 0;
        }
        OptionalLong revision = admitted.store(author.name(), now(), servers.trust());
        if (revision.isEmpty()) {
            throw new Trouble(
                    "the spec of "
                            + cluster
                            + " was changed by someone else just now; look at it with apply"
                            + " --dry-run and run this again");
        }
        if (admitted.adopted()) {
            new ServerChecks(top, admitted).awaitUnchecked(store, servers, wait);
            report(cluster, "stored", changes, "; the services take it up at once");
            return 0;
        }
        if (wait.isZero()) {
            report(cluster, "stored", changes, "; watch it: pgbaton status -c " + cluster);
            return 0;
        }
        AdoptionOutput output = new AdoptionOutput(top, admitted.spec());
        output.waits();
        AdoptionWait adoption = new AdoptionWait(store, cluster, this::now, top.external()::sleep);
        return output.end(adoption.until(revision.getAsLong(), recover != null, wait), wait);
    }

    private Instant now() {
        return top.external().clock().instant();
    }

    private int preview(Admitted admitted) {
        ClusterSpec spec = admitted.spec();
        ArchiveReport.tell(top, admitted.before(), spec);
        if (admitted.adopted()) {
            List<String> changes = admitted.changes();
            String advice = changes.isEmpty() ? ": nothing differs" : "";
            report(spec.name(), "would be changed", changes, advice);
            return 0;
        }
        if (spec.engine() == ClusterSpec.Engine.PATRONI) {
            String advice = "; nothing is changed on Patroni's nodes";
            report(spec.name(), "would be followed", List.of(), advice);
            return 0;
        }
        Sites sites = spec.sites();
        if (sites != null && !sites.owns(Epoch.FIRST) && recover == null) {
            report(
                    spec.name(),
                    "would be stored",
                    List.of(),
                    "; site "
                            + sites.here()
                            + " would follow site "
                            + sites.other()
                            + ", and whether it can is not known before");
            return 0;
        }
        AdoptionPlan plan = plan(admitted);
        if (top.json()) {
            top.printJson(plan);
        } else {
            top.out().println(told(spec, plan));
        }
        return plan instanceof AdoptionPlan.Feasible ? 0 : 1;
    }

    private AdoptionPlan plan(Admitted admitted) {
        try {
            return admitted.plan(top.external().adoption());
        } catch (UnusablePasswordFile e) {
            throw new Trouble(
                    "spec.credentials.control.passwordFile: "
                            + e.getMessage()
                            + " (--dry-run reads it on this host)",
                    e);
        }
    }

    private static String told(ClusterSpec spec, AdoptionPlan plan) {
        StringBuilder text = new StringBuilder("cluster " + spec.name());
        switch (plan) {
            case AdoptionPlan.Feasible feasible -> {
                text.append(" would be adopted, without a restart, by these changes:");
                feasible.changes().forEach(c -> text.append("\n  ").append(c));
            }
            case AdoptionPlan.Refused refused -> {
                text.append(" would be refused: ").append(refused.reason());
                new TreeMap<>(refused.nodes())
                        .forEach((node, why) -> text.append("\n  " + node + ": " + why));
            }
        }
        return text.toString();
    }

    private void report(String cluster, String outcome, List<String> changes, String advice) {
        if (top.json()) {
            top.printJson(Map.of("cluster", cluster, "outcome", outcome, "changes", changes));
            return;
        }
        top.out().println("cluster " + cluster + " " + outcome + advice);
        changes.forEach(c -> top.out().println("  " + c));
    }
}
