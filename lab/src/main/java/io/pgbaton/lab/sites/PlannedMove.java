package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.load.LoadReport;
import java.util.List;

/**
 * The result of a planned site switchover ({@code pgbaton site take}) while clients wrote through
 * both pools.
 *
 * @param output the command's output
 * @param after the topology once the cluster was healthy again
 * @param clients the clients' statistics up to that time
 * @param lost the acknowledged ids that the new primary does not have
 */
public record PlannedMove(String output, Topology after, LoadReport clients, List<Long> lost) {

    public PlannedMove {
        lost = List.copyOf(lost);
    }

    /** Switches a healthy cluster over to the given site, under load. */
    public static PlannedMove to(Site site, SitesCluster cluster) {
        try (SiteClients clients = SiteClients.at(cluster.lab(), Site.values())) {
            long began = System.nanoTime();
            String reported = cluster.cli(site, "site", "take");
            Topology after = cluster.awaitWhole();
            clients.awaitWrites();
            LoadReport report = clients.report(began);
            return new PlannedMove(
                    reported, after, report, clients.lostOn(cluster.lab().node(after.primary())));
        }
    }
}
