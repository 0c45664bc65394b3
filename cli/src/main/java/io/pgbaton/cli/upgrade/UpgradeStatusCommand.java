package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.requests.UpgradeRequests;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code pgbaton major-upgrade status}. */
@Command(
        name = "status",
        header =
                "Show the upgrade's progress, the replication lag, and whether a switch is possible.",
        description = {
            "",
            "The progress is read from etcd. The rest is queried from the servers of both versions, as the"
                    + " control role."
        },
        footer = {
            "# Show whether clients can be switched to the new version",
            "pgbaton major-upgrade status"
        })
final class UpgradeStatusCommand extends ClusterCommand {

    UpgradeStatusCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        UpgradeRequests upgrades = new UpgradeRequests(store, cluster, top().external().clock());
        Optional<MajorUpgrade> newest = upgrades.newest();
        if (newest.isEmpty()) {
            if (top().json()) {
                top().printJson(Map.of("cluster", cluster));
            } else {
                top().out().println("cluster " + cluster + ": no major upgrade has been started");
            }
            return 0;
        }
        MajorUpgrade upgrade = newest.get();
        UpgradeReport report =
                UpgradeReport.of(
                        cluster,
                        upgrade,
                        upgrades.nodes(upgrade),
                        readInactiveSide(store, cluster, upgrade));
        if (top().json()) {
            top().printJson(report);
        } else {
            print(report);
        }
        return 0;
    }

    private InactiveSideStatus readInactiveSide(Store store, String cluster, MajorUpgrade upgrade) {
        Optional<ClusterSpec> serving =
                DeclaredFile.of(store, cluster)
                        .read()
                        .filter(_ -> UpgradeReport.PAIRED.contains(upgrade.state()));
        return serving.map(spec -> top().external().queryInactiveSide(spec, upgrade))
                .orElseGet(() -> new InactiveSideStatus(null, List.of(), List.of()));
    }

    private void print(UpgradeReport report) {
        top().out().println("cluster " + report.cluster() + ": " + report.text());
        Long behind = report.behind();
        if (behind != null) {
            top().out().println("lag         " + size(behind));
        }
        InactiveSideStatus.Compared compared = report.compared();
        if (compared != null) {
            top().out()
                    .printf(
                            "same rows   in %d of %d tables%n",
                            compared.equal(), compared.tables());
        }
        if (UpgradeReport.PAIRED.contains(report.state())) {
            top().out().println(report.step() + "  " + possible(report));
        }
        if (!report.nodes().isEmpty()) {
            Table table = new Table("NODE", ">COPIED", "STATE");
            for (UpgradeReport.NodeLine node : report.nodes()) {
                Integer percent = node.percent();
                table.row(node.node(), percent == null ? "-" : percent + " %", node.doing());
            }
            top().out().println("\n" + table);
        }
    }

    private static String possible(UpgradeReport report) {
        return report.possible()
                ? "can be run now"
                : "cannot be run now"
                        + (report.against().isEmpty()
                                ? ""
                                : ": " + String.join("; ", report.against()));
    }

    private static String size(long bytes) {
        return bytes < 1 << 20 ? (bytes >> 10) + " kB" : (bytes >> 20) + " MB";
    }
}
