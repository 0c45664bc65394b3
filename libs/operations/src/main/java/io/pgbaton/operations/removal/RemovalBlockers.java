package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.OperatorRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds the conditions in etcd under which a cluster must not be removed. Changes nothing. */
final class RemovalBlockers {

    private final ClusterSnapshot keys;
    private final Instant now;
    private final List<String> found = new ArrayList<>();

    private RemovalBlockers(ClusterSnapshot keys, Instant now) {
        this.keys = keys;
        this.now = now;
    }

    /** Returns one message for each blocker. */
    static List<String> find(Store store, ClusterSnapshot keys, ClusterSpec spec, Instant now) {
        RemovalBlockers blockers = new RemovalBlockers(keys, now);
        if (spec.sites() != null) {
            blockers.found.add(
                    "the cluster has two sites; remove the second site first (docs/sites.md)");
        }
        blockers.checkOperations(spec.name());
        Topology topology = keys.value(Key.topology(spec.name()));
        if (topology != null) {
            if (topology.pending() != null) {
                blockers.found.add("the set of synchronous standbys is being changed");
            }
            spec.pools().forEach(pool -> blockers.checkPool(store, pool, topology.epoch()));
        }
        return blockers.found;
    }

    private void checkOperations(String cluster) {
        Journal journal = keys.value(Key.recovery(cluster));
        if (journal != null && !journal.phase().terminal()) {
            found.add("a failover or switchover is in progress");
        }
        if (keys.value(Key.suspicion(cluster)) != null) {
            found.add("the primary is suspected to have failed, so the pools may be paused");
        }
        if (keys.value(Key.putBack(cluster)) != null) {
            found.add("etcd's data may be outdated; recover it first (docs/etcd-lost.md)");
        }
        checkRequest(Key.switchover(cluster), "a switchover");
        checkRequest(Key.failover(cluster), "a forced failover");
        checkRequest(Key.restart(cluster), "a rolling restart");
        checkRequest(Key.restoration(cluster), "an in-place restore");
        checkRequest(Key.majorUpgrade(cluster), "a major upgrade");
        checkRequest(Key.siteTake(cluster), "a site switchover or failover");
    }

    private void checkRequest(Key<? extends OperatorRequest> key, String operation) {
        OperatorRequest request = keys.value(key);
        if (request != null
                && !request.hasEnded()
                && (request.wasStarted() || !request.expired(now))) {
            found.add(operation + " by " + request.author() + " is in progress");
        }
    }

    private void checkPool(Store store, ClusterSpec.Pool pool, Epoch epoch) {
        String cluster = keys.cluster();
        String name = pool.name();
        if (pool.type().queues() && store.get(Key.byHand(cluster, name)).isPresent()) {
            found.add("an operator has paused pool " + name + "; resume it");
        }
        store.get(Key.pool(cluster, name))
                .filter(applied -> applied.value().epoch().compareTo(epoch) < 0)
                .ifPresent(
                        _ ->
                                found.add(
                                        "pool "
                                                + name
                                                + " is still paused or routes to a former primary"));
    }
}
