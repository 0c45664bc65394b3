package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.util.Optional;

/**
 * A stage of a planned switchover from site a to site b. Tests detect it by polling, and therefore
 * slightly late.
 */
enum MovePoint {
    /** Site a has started a journal. */
    JOURNAL_AT_A,
    /** The old primary's last commit has reached a standby at the same site. */
    ROW_WRITTEN,
    /** Site b has started a journal. */
    JOURNAL_AT_B;

    /**
     * Returns a value that changes when this stage is reached, or empty if the value is not
     * available.
     */
    Optional<String> indicator(SitesCluster cluster, Topology before) {
        return switch (this) {
            case JOURNAL_AT_A -> journal(cluster, Site.A);
            case ROW_WRITTEN ->
                    new NodeData(cluster.lab().node(before.voters().first())).siteRows();
            case JOURNAL_AT_B -> journal(cluster, Site.B);
        };
    }

    private static Optional<String> journal(SitesCluster cluster, Site site) {
        return cluster.etcd(site)
                .get(Key.recovery(LabClusterFile.CLUSTER))
                .map(Journal::began)
                .map(Object::toString);
    }
}
