package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.util.Optional;

/** A point of a planned move from site a to b. It is seen from outside, and so a little late. */
enum MovePoint {
    /** Site a has begun a journal. */
    JOURNAL_AT_A,
    /** The old primary's last commit has reached a standby beside it. */
    ROW_WRITTEN,
    /** Site b has begun a journal. */
    JOURNAL_AT_B;

    /** What is another value from this point on; empty while there is none to be had. */
    Optional<String> sign(SitesCluster cluster, Topology before) {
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
