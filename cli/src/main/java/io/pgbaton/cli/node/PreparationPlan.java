package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.operations.orders.DeclaredNodes;
import io.pgbaton.operations.orders.RunByPatroni;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.SitePreparation;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the store says in one revision, and what is to be done with a node by it. Topology and
 * journal from before and after a seal would make the old primary the primary.
 *
 * @param servers the identified servers; null if servers are not identified
 * @param left where another site has left the line that the node may still be on; null: none has
 */
record PreparationPlan(
        ClusterSpec spec,
        Preparation.Known known,
        Preparation preparation,
        @Nullable KnownServers servers,
        SiteRecord.@Nullable Left left) {

    /**
     * Decides by what was read.
     *
     * @param name the node's; it has to be declared
     * @param node what is known of the node itself, by the cluster file that is in force
     */
    static PreparationPlan at(
            ClusterSnapshot keys,
            String name,
            BiFunction<ClusterSpec, Preparation.Known, Preparation.Node> node,
            SiteTurn turn) {
        String cluster = keys.cluster();
        ClusterSpec declared =
                keys.declared()
                        .read()
                        .orElseThrow(() -> new Trouble("no cluster file is stored for " + cluster));
        KnownServers servers = keys.servers(declared);
        ClusterSpec spec = keys.effective(declared);
        RunByPatroni.refuse(spec, "the service patroni, which starts PostgreSQL, and remove this");
        DeclaredNodes.require(spec, name);
        ClusterHosts.keep(spec, servers);
        Preparation.Known known =
                new Preparation.Known(
                        keys.value(Key.topology(cluster)),
                        keys.value(Key.recovery(cluster)),
                        keys.value(Key.refusal(cluster)),
                        keys.values(Key.epochsPrefix(cluster), EpochRecord.class));
        Preparation.Node own = node.apply(spec, known);
        Preparation usual = Preparation.of(own, known);
        if (spec.sites() == null) {
            return new PreparationPlan(spec, known, usual, servers, null);
        }
        SitePreparation sites = new SitePreparation(spec, known, keys.value(Key.site(cluster)));
        return new PreparationPlan(
                spec, known, turn.amend(sites, usual, own), servers, sites.left(name).orElse(null));
    }

    /** Returns the numeric addresses at which the nodes reach each other. */
    ReplicationRoutes routes() {
        return servers == null ? ReplicationRoutes.NONE : servers.identities();
    }

    /** Whether there is a primary on record. */
    boolean adopted() {
        return known.topology() != null;
    }

    /** Whether this epoch, or one after it, is sealed. */
    boolean sealed(Epoch epoch) {
        Topology newest = known.topology();
        return newest != null && newest.epoch().compareTo(epoch) >= 0;
    }
}
