package io.pgbaton.cli.cluster;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.CommandServices;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Reason;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.removal.ClusterRemoval;
import io.pgbaton.operations.removal.RemovalFailed;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton cluster remove}. */
@Command(
        name = "remove",
        header = "Stop managing a cluster, and delete its keys from etcd.",
        description = {
            "",
            "The nodes keep running. They replicate, archive WAL and restart without etcd, but there are no more failovers,"
                    + " scheduled backups or alerts. Every node must be reachable from this host. If the command is interrupted, run it"
                    + " again. To manage the cluster again, apply its cluster file. See docs/operate/nodes.md.",
            "",
            "Exit status: 0 the cluster was removed (with --dry-run: it can be removed), 1 otherwise."
        },
        footer = {
            "# Stop managing the cluster orders, without a prompt",
            "pgbaton cluster remove -c orders --reason \"moving to another platform\" --confirm orders"
        })
final class RemoveCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(names = "--dry-run", description = "Run the pre-flight checks and change nothing.")
    private boolean dryRun;

    @Mixin private final TypedConfirmation confirmation = new TypedConfirmation();
    @Mixin private final Reason reason = new Reason();
    @Mixin private final Author author = new Author();

    RemoveCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        CommandServices external = root.external();
        try (Store store = root.store()) {
            String cluster = cluster(store);
            return external.withClusterDialer(dialer ->
                    run(
                            cluster,
                            new ClusterRemoval(
                                    store, cluster, dialer, external.clock(), external::sleep)));
        } catch (RemovalFailed e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } catch (UnusablePasswordFile e) {
            throw new CommandException(
                    "spec.credentials.control.passwordFile: "
                            + e.getMessage()
                            + " (the command reads it on this host)",
                    e);
        }
    }

    /** Prefers an interrupted removal, whose cluster is no longer declared. */
    private String cluster(Store store) {
        String named = root.namedCluster();
        return ClusterRemoval.interrupted(store).stream()
                .filter(name -> named == null || named.equals(name))
                .findFirst()
                .orElseGet(() -> root.cluster(store));
    }

    private int run(String cluster, ClusterRemoval removal) {
        ClusterRemoval.Plan plan = removal.plan();
        if (!plan.blockers().isEmpty()) {
            if (root.json()) {
                printJson(cluster, "refused", plan);
            }
            throw ClusterRemoval.refused(cluster, plan.blockers());
        }
        if (dryRun) {
            print(cluster, "would be removed", plan);
            return 0;
        }
        root.err()
                .println(
                        "pgbaton: removing cluster "
                                + cluster
                                + " ends its failovers, pool updates, scheduled backups and alerts, and deletes its history");
        confirmation.require(root, cluster);
        removal.remove(author.name(), reason.text());
        print(cluster, "removed", plan);
        return 0;
    }

    private void print(String cluster, String outcome, ClusterRemoval.Plan plan) {
        if (root.json()) {
            printJson(cluster, outcome, plan);
            return;
        }
        List<String> nodes = plan.nodes();
        root.out()
                .println(
                        "cluster "
                                + cluster
                                + " "
                                + outcome
                                + "; "
                                + (nodes.isEmpty()
                                        ? "nothing is changed on its nodes"
                                        : String.join(", ", nodes)
                                                + (dryRun ? " would" : " now")
                                                + " start without etcd"));
    }

    private void printJson(String cluster, String outcome, ClusterRemoval.Plan plan) {
        root.printJson(
                Map.of(
                        "cluster",
                        cluster,
                        "outcome",
                        outcome,
                        "nodes",
                        plan.nodes(),
                        "blockers",
                        plan.blockers()));
    }
}
