package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.SitePreparation;
import io.pgbaton.operations.requests.DeclaredNodes;
import io.pgbaton.operations.requests.RunByPatroni;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's state at one etcd revision, and the resulting action for a node. A single revision
 * is required: a topology from before a seal and a journal from after it would let the old primary
 * start as primary.
 *
 * @param servers the identified servers; null if servers are not identified
 * @param left the point at which the other site diverged from the timeline that the node may still
 *     be on; null if it has not
 */
record PreparationPlan(
        ClusterSpec spec,
        Preparation.EtcdState known,
        Preparation preparation,
        @Nullable KnownServers servers,
        SiteRecord.@Nullable BranchPoint left) {

    /** Supplies the node's own state, given the cluster's. */
    @FunctionalInterface
    interface LocalState {
        Preparation.Node read(
                ClusterSpec spec,
                Preparation.EtcdState known,
                SiteRecord.@Nullable BranchPoint left);
    }

    /**
     * Decides the action for a node from a snapshot of etcd.
     *
     * @param name the node's name, which must be in the cluster file
     */
    static PreparationPlan at(
            ClusterSnapshot snapshot,
            String name,
            LocalState node,
            SitePreparationSteps siteSteps) {
        String cluster = snapshot.cluster();
        ClusterSpec declared =
                snapshot.declaredFile()
                        .read()
                        .orElseThrow(() ->
                                new PreparationException(
                                        "no cluster file is stored for " + cluster));
        KnownServers servers = snapshot.servers(declared);
        ClusterSpec spec = snapshot.effectiveSpec(declared);
        RunByPatroni.refuseIfPatroni(
                spec, "the patroni service to start PostgreSQL, and stop running node prepare");
        DeclaredNodes.require(spec, name);
        ClusterHosts.cacheHostNames(spec, servers);
        Preparation.EtcdState known =
                new Preparation.EtcdState(
                        snapshot.value(Key.topology(cluster)),
                        snapshot.value(Key.recovery(cluster)),
                        snapshot.value(Key.refusal(cluster)),
                        snapshot.values(Key.epochsPrefix(cluster), EpochRecord.class));
        SitePreparation sites = new SitePreparation(spec, known, snapshot.value(Key.site(cluster)));
        SiteRecord.BranchPoint left =
                spec.sites() == null ? null : sites.forkPoint(name).orElse(null);
        Preparation.Node own = node.read(spec, known, left);
        Preparation usual = Preparation.of(own, known);
        return new PreparationPlan(
                spec,
                known,
                spec.sites() == null ? usual : siteSteps.amend(sites, usual, own),
                servers,
                left);
    }

    /** Returns the numeric addresses at which the nodes reach each other. */
    ReplicationRoutes routes() {
        return servers == null ? ReplicationRoutes.NONE : servers.identities();
    }

    /** Returns whether the cluster is adopted, that is, whether etcd has its topology. */
    boolean adopted() {
        return known.topology() != null;
    }

    /** Returns whether this epoch or a later one is sealed. */
    boolean sealed(Epoch epoch) {
        Topology newest = known.topology();
        return newest != null && newest.epoch().compareTo(epoch) >= 0;
    }
}
