package io.pgbaton.cli.site;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.orders.SiteOrders;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;

/** {@code pgbaton site status}. */
@Command(
        name = "status",
        header =
                "Shows who serves, how far the other site is behind, and until when its data are complete.",
        description = {
            "",
            "It is what the failover-coordinator of this site has seen within the last seconds.",
            "",
            "Exit status: 0 it is shown, 1 nothing is known of the present."
        })
final class SiteStatusCommand extends ClusterCommand {
    SiteStatusCommand(Pgbaton top) {
        super(top);
    }

    @Override
    protected int run(Store store, String cluster) {
        Sites sites = new SiteOrders(store, cluster, this::now).sites();
        SiteReport report =
                store.get(Key.siteReport(cluster))
                        .map(Versioned::value)
                        .orElseThrow(
                                () ->
                                        new Trouble(
                                                "no failover-coordinator of site %s has told of the sites yet; see pgbaton status"
                                                        .formatted(sites.here())));
        if (top().json()) {
            top().printJson(report);
        } else {
            top().out().println(report.told(now()) + "\n\n" + nodes(report));
            report.lost().forEach(line -> top().out().println("\nKept aside: " + line));
        }
        return report.holds(now()) ? 0 : 1;
    }

    private static Table nodes(SiteReport report) {
        Table table = new Table("NODE", "SITE", "STATE", "COMPLETE UNTIL");
        for (SiteReport.NodeLine line : report.nodes()) {
            Instant until = line.completeUntil();
            table.row(
                    line.node(),
                    line.site(),
                    line.state(),
                    until == null ? "-" : until.truncatedTo(ChronoUnit.SECONDS).toString());
        }
        return table;
    }
}
