package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.load.LoadReport;
import java.util.List;

/**
 * What came of {@code pgbaton site take} while clients wrote through both pools.
 *
 * @param told what the command printed
 * @param after the topology once the cluster was whole again
 * @param clients what they noticed until then
 * @param lost the acknowledged ids that the new primary does not have
 */
public record PlannedMove(String told, Topology after, LoadReport clients, List<Long> lost) {

    public PlannedMove {
        lost = List.copyOf(lost);
    }

    /** Moves the write role of a whole cluster to a site. */
    public static PlannedMove to(Site site, SitesCluster cluster) {
        try (SiteClients clients = SiteClients.at(cluster.lab(), Site.values())) {
            long began = System.nanoTime();
            String told = cluster.cli(site, "site", "take");
            Topology after = cluster.awaitWhole();
            clients.awaitWrites();
            LoadReport report = clients.report(began);
            return new PlannedMove(
                    told, after, report, clients.lostOn(cluster.lab().node(after.primary())));
        }
    }
}
