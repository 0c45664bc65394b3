package io.pgbaton.cli.apply;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cli.backup.ArchiveReport;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.DocumentKind;
import io.pgbaton.cluster.spec.Documents;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.AdoptionWait;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.ReceiverFile;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.apply.ServerReport;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.removal.RemovedCluster;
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
        header = "Create or update a cluster or an alert receiver from a file.",
        description = {
            "",
            "The file is validated and then stored in etcd. If it has errors, all of them"
                    + " are reported and the previous configuration stays active.",
            "",
            "A server at a new or changed address is contacted first, and must be identified as its node.",
            "",
            "For a new cluster, the command waits until the failover-coordinator adopts it (starts to manage it), and prints"
                    + " the reason if the adoption is refused. --dry-run stores nothing and shows what would change.",
            "",
            "Exit status: 0 the file was applied, or stored if the command does not wait (with"
                    + " --dry-run: it can be applied; with --offline: it is valid), 1 otherwise."
        },
        footer = {
            "# Show what a cluster file would change",
            "pgbaton apply -f cluster.yaml --dry-run",
            "# Create or update the cluster",
            "pgbaton apply -f cluster.yaml"
        })
public final class ApplyCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description =
                    "Read the YAML documents from FILE, or from standard input if FILE is -. See"
                            + " docs/reference/cluster-file.md for clusters and docs/operate/monitoring.md for receivers.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--offline",
            description =
                    "Only validate the file, without using etcd, nodes or passwords, and list what remains unchecked.")
    private boolean offline;

    @Mixin private final Author author = new Author();

    @Mixin private final TrustOptions override = new TrustOptions();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "Wait this long for the coordinator to adopt a new cluster, to set changed parameters, or to identify a server that"
                            + " cannot be checked from this host; 0s does not wait (default: 30s).")
    private Duration wait = Duration.ofSeconds(30);

    @Option(
            names = "--recover",
            paramLabel = "CLUSTER",
            description =
                    "Recover after etcd lost its data or was restored from an older copy, using the state"
                            + " recorded on the nodes. Give the cluster's name as confirmation.")
    private @Nullable String recover;

    @Option(
            names = "--tool",
            paramLabel = "NAME",
            converter = ToolName.class,
            description =
                    "Apply only what differs from the file that the tool NAME applied last, and keep the changes that others"
                            + " have made since. Use this in a playbook or other tool that applies its file repeatedly.")
    private @Nullable String tool;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description =
                    "For a cluster with two sites, name the site that this etcd belongs to. Required the first time (docs/operate/sites.md).")
    private @Nullable String site;

    /** The value of {@code --recover} for the current document, which a removed cluster implies. */
    private @Nullable String consent;

    public ApplyCommand(Pgbaton root) {
        this.root = root;
    }

    /** Parses all documents of the file, and only then applies them in order. */
    @Override
    public Integer call() {
        if (offline && (dryRun || recover != null || tool != null || site != null)) {
            throw new UsageException(
                    "--offline cannot be combined with --dry-run, --recover, --tool or --site, which need etcd");
        }
        if (!override.trust().nodes().isEmpty() && offline) {
            throw new UsageException(
                    "--offline cannot be combined with --trust, which needs the servers");
        }
        List<String> documents =
                Documents.of(FileText.of(file, "specify the cluster file with -f"));
        if (documents.size() > 1 && root.json()) {
            throw new CommandException(
                    "%s has %d documents, but --json supports only one; apply each from a separate file"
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
                throw new CommandException(
                        file
                                + " declares a receiver, but --tool applies only to clusters; omit --tool");
            }
            ReceiverFile declared = ReceiverFile.read(yaml, file.toString());
            if (offline) {
                return () -> new OfflineOutput(root).printValidReceiver(declared.spec().name());
            }
            return () ->
                    new ReceiverDeclaration(root, dryRun)
                            .apply(declared, file.toString(), requester());
        }
        ClusterFile declared = ClusterFile.read(yaml, file.toString());
        return () -> apply(declared);
    }

    private int apply(ClusterFile declared) {
        String cluster = declared.spec().name();
        String named = root.namedCluster();
        if (named != null && !named.equals(cluster)) {
            throw new CommandException(
                    file
                            + " declares "
                            + cluster
                            + ", not "
                            + named
                            + "; omit --cluster or specify the right file");
        }
        if (offline) {
            return new OfflineOutput(root).printValidCluster(cluster);
        }
        ClusterFile placed = site == null ? declared : declared.forSite(site);
        ClusterFile wanted = tool == null ? placed : placed.appliedByTool(tool);
        try (Store store = root.store()) {
            consent = recover == null && wasRemoved(store, declared.spec()) ? cluster : recover;
            Admitted admitted;
            ServerReport servers;
            try {
                admitted =
                        switch (wanted.check(store, consent)) {
                            case Refused refused -> throw new CommandException(refused.message());
                            case Admitted accepted -> accepted;
                        };
                servers = new ServerChecks(root, admitted).run(override.trust());
            } catch (CommandException e) {
                if (!dryRun && DeclaredFile.of(store, cluster).current().isPresent()) {
                    audit(
                            store,
                            cluster,
                            OperationType.APPLY,
                            OperationResult.REFUSED,
                            e.getMessage());
                }
                throw e;
            }
            return dryRun ? preview(admitted) : apply(store, admitted, servers);
        }
    }

    private Requester requester() {
        return author.requester(override.reason());
    }

    /** Records an outcome that has changed nothing else in etcd. */
    private void audit(
            Store store,
            String cluster,
            OperationType type,
            OperationResult result,
            @Nullable String detail) {
        Requester requester = requester();
        new AuditLog(store, cluster)
                .commit(
                        OperationRecord.of(type, requester, now(), "").withResult(result, detail),
                        requester,
                        List.of());
    }

    private boolean wasRemoved(Store store, ClusterSpec spec) {
        return store.get(Key.topology(spec.name())).isEmpty()
                && root.external()
                        .withClusterDialer(dialer -> RemovedCluster.isRemoved(dialer, spec));
    }

    private int apply(Store store, Admitted admitted, ServerReport servers) {
        int exit = store(store, admitted, servers);
        if (exit == 0) {
            admitted.missingMonitorsWarning()
                    .ifPresent(why -> root.err().println("pgbaton: " + why));
            admitted.unverified().ifPresent(why -> root.err().println("pgbaton: " + why));
            ArchiveReport.printWarnings(root, admitted.previousSpec(), admitted.spec());
        }
        return exit;
    }

    private int store(Store store, Admitted admitted, ServerReport servers) {
        String cluster = admitted.spec().name();
        List<String> changes = admitted.changes();
        if (admitted.stillApplies() && servers.trust().nodes().isEmpty()) {
            admitted.recordToolFile(author.name(), now());
            audit(store, cluster, OperationType.APPLY, OperationResult.UNCHANGED, null);
            report(cluster, "unchanged", changes, "");
            return 0;
        }
        OptionalLong revision = admitted.store(requester(), now(), servers.trust());
        if (revision.isEmpty()) {
            throw new CommandException(
                    "the cluster file of "
                            + cluster
                            + " was changed concurrently; review the differences with apply"
                            + " --dry-run, then run the command again");
        }
        if (admitted.adopted()) {
            new ServerChecks(root, admitted).awaitUnchecked(store, servers, wait);
            new ServerChecks(root, admitted).awaitParameters(store, wait);
            report(cluster, "stored", changes, "; the services apply it immediately");
            return 0;
        }
        if (wait.isZero()) {
            report(
                    cluster,
                    "stored",
                    changes,
                    "; to follow the adoption, run: pgbaton status -c " + cluster);
            return 0;
        }
        AdoptionOutput output = new AdoptionOutput(root, admitted.spec());
        output.printWaiting();
        AdoptionWait adoption = new AdoptionWait(store, cluster, this::now, root.external()::sleep);
        int exit =
                output.printResult(
                        adoption.await(revision.getAsLong(), consent != null, wait), wait);
        audit(
                store,
                cluster,
                OperationType.ADOPTION,
                exit == 0 ? OperationResult.SUCCEEDED : OperationResult.FAILED,
                exit == 0
                        ? null
                        : "the cluster was not adopted while the command waited; the coordinators keep trying");
        return exit;
    }

    private Instant now() {
        return root.external().clock().instant();
    }

    private int preview(Admitted admitted) {
        ClusterSpec spec = admitted.spec();
        ArchiveReport.printWarnings(root, admitted.previousSpec(), spec);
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
                            + " would replicate from site "
                            + sites.other()
                            + ", which cannot be checked in advance");
            return 0;
        }
        AdoptionPlan plan = plan(admitted);
        if (root.json()) {
            root.printJson(plan);
        } else {
            root.out().println(describePlan(spec, plan));
        }
        return plan instanceof AdoptionPlan.Feasible ? 0 : 1;
    }

    private AdoptionPlan plan(Admitted admitted) {
        try {
            return admitted.plan(root.external().adoption());
        } catch (UnusablePasswordFile e) {
            throw new CommandException(
                    "spec.credentials.control.passwordFile: "
                            + e.getMessage()
                            + " (--dry-run reads it on this host)",
                    e);
        }
    }

    private static String describePlan(ClusterSpec spec, AdoptionPlan plan) {
        StringBuilder text = new StringBuilder("cluster " + spec.name());
        switch (plan) {
            case AdoptionPlan.Feasible feasible -> {
                text.append(" would be adopted, without a restart, by these changes:");
                feasible.changes().forEach(c -> text.append("\n  ").append(c));
                feasible.warnings().forEach(warning -> text.append("\nwarning: ").append(warning));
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
        if (root.json()) {
            root.printJson(Map.of("cluster", cluster, "outcome", outcome, "changes", changes));
            return;
        }
        root.out().println("cluster " + cluster + " " + outcome + advice);
        changes.forEach(c -> root.out().println("  " + c));
    }
}
