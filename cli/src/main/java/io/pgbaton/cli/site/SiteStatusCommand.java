package io.pgbaton.cli.site;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.requests.SiteRequests;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;

/** {@code pgbaton site status}. */
@Command(
        name = "status",
        header =
                "Show the active site, whether the other could take over, and how much that would lose.",
        description = {
            "",
            "The output is what this site's failover-coordinator observed in the last few seconds.",
            "",
            "Exit status: 0 the status is current, 1 no current status is available."
        },
        footer = {
            "# Show the status as seen from the site that has this etcd member",
            "pgbaton site status --etcd 10.0.2.41:2379"
        })
final class SiteStatusCommand extends ClusterCommand {
    SiteStatusCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        Sites sites = new SiteRequests(store, cluster, this::now).sites();
        SiteReport report =
                store.get(Key.siteReport(cluster))
                        .map(Versioned::value)
                        .orElseThrow(() ->
                                new CommandException(
                                        "no failover-coordinator of site %s has reported the sites' status yet; see pgbaton status"
                                                .formatted(sites.here())));
        if (top().json()) {
            top().printJson(report);
        } else {
            top().out().println(report.describe(now()));
            report.describeTakeover(now()).ifPresent(top().out()::println);
            top().out().println("\n" + nodes(report));
            report.lost().forEach(line -> top().out().println("\nSaved data: " + line));
        }
        return report.validAt(now()) ? 0 : 1;
    }

    private static Table nodes(SiteReport report) {
        Table table = new Table("NODE", "SITE", "STATE", "COMPLETE UNTIL");
        for (SiteReport.NodeLine line : report.nodes()) {
            Instant until = line.completeUntil();
            table.row(
                    line.node(),
                    line.site(),
                    line.stateText(),
                    until == null ? "-" : until.truncatedTo(ChronoUnit.SECONDS).toString());
        }
        return table;
    }
}
