package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeRejoined;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Handles nodes that begin to follow the sealed primary. Such a node has not diverged, so it is
 * removed from the record of nodes to re-clone (I13). The record of its rejoin that {@code pgbaton
 * node prepare} left in etcd is published as an event, once.
 */
final class RejoinedNodes {

    private static final Logger LOG = Logger.getLogger(RejoinedNodes.class);

    private final Store store;
    private final RecoveryContext context;
    private Set<String> known = Set.of();
    private Epoch epoch = Epoch.NONE;
    private volatile boolean unreported;

    RejoinedNodes(Store store, RecoveryContext context) {
        this.store = store;
        this.context = context;
    }

    /**
     * Checks for newly rejoined nodes, while the primary of a sealed epoch is healthy.
     *
     * @param following the standbys that currently stream through this epoch's slots
     */
    void checkForRejoins(JournalStore journalStore, Topology topology, Set<String> following) {
        Set<String> onTheLine = new TreeSet<>(following);
        onTheLine.add(topology.primary());
        Set<String> arrived = new TreeSet<>(onTheLine);
        // A recovery may have listed nodes that were streaming both before and after it.
        if (!unreported && epoch.equals(topology.epoch())) {
            arrived.removeAll(known);
        }
        epoch = topology.epoch();
        known = onTheLine;
        if (arrived.isEmpty()) {
            return;
        }
        unreported = false;
        arrived.forEach(journalStore::removeFromRecloneLists);
        Thread.ofVirtual().name("rejoined-nodes").start(() -> publishRejoin(arrived));
    }

    private void publishRejoin(Set<String> arrived) {
        try {
            for (Store.RawEntry entry :
                    store.list(Key.rejoinsPrefix(context.spec().name())).entries()) {
                Versioned<Rejoin> rejoin = store.read(entry, Rejoin.class);
                if (!rejoin.value().told() && arrived.contains(rejoin.value().node())) {
                    publishRejoin(rejoin);
                }
            }
        } catch (StoreUnavailable e) {
            LOG.debugf("failed to publish rejoined nodes, will retry cause=%s", e.getMessage());
            unreported = true;
        }
    }

    private void publishRejoin(Versioned<Rejoin> known) {
        String cluster = context.spec().name();
        Rejoin rejoin = known.value();
        Key<Rejoin> key = Key.rejoin(cluster, rejoin.epoch(), rejoin.node());
        LOG.infof(
                "rejoined node=%s epoch=%s how=%s lost=%s",
                rejoin.node(), rejoin.epoch(), rejoin.how(), rejoin.lost());
        context.events()
                .publish(
                        new NodeRejoined(
                                cluster,
                                rejoin.node(),
                                rejoin.epoch().number(),
                                rejoin.how().label(),
                                context.clock().instant(),
                                lost(rejoin.lost())));
        store.commit(null, List.of(Change.replace(key, known, rejoin.asPublished())));
    }

    private static NodeRejoined.@Nullable Lost lost(Rejoin.@Nullable Lost lost) {
        return lost == null
                ? null
                : new NodeRejoined.Lost(
                        lost.timeline(),
                        lost.from().toString(),
                        lost.to().toString(),
                        lost.discardedBytes(),
                        lost.transactions());
    }
}
