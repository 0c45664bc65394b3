package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.requests.RunningOperations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds the conditions in etcd under which a cluster must not be removed. Changes nothing. */
final class RemovalBlockers {

    private final ClusterSnapshot snapshot;

    private final List<String> found = new ArrayList<>();

    private RemovalBlockers(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Returns one message for each blocker. */
    static List<String> find(Store store, ClusterSnapshot snapshot, ClusterSpec spec, Instant now) {
        RemovalBlockers blockers = new RemovalBlockers(snapshot);
        if (spec.sites() != null) {
            blockers.found.add(
                    "the cluster has two sites; remove the second site first (docs/operate/sites.md)");
        }
        blockers.found.addAll(RunningOperations.find(snapshot, now));
        Migration migration = snapshot.value(Migration.key(spec.name()));
        if (migration != null && !migration.finished()) {
            blockers.found.add(
                    "a migration is in progress; see: "
                            + Migration.command(spec.name(), migration.target()));
        }
        Topology topology = snapshot.value(Key.topology(spec.name()));
        if (topology != null) {
            if (topology.pending() != null) {
                blockers.found.add("the set of synchronous standbys is being changed");
            }
            spec.pools().forEach(pool -> blockers.checkPool(store, pool, topology.epoch()));
        }
        return blockers.found;
    }

    private void checkPool(Store store, ClusterSpec.Pool pool, Epoch epoch) {
        String cluster = snapshot.cluster();
        String name = pool.name();
        if (pool.type().queues() && store.get(Key.byHand(cluster, name)).isPresent()) {
            found.add("an operator has paused pool " + name + "; resume it");
        }
        store.get(Key.pool(cluster, name))
                .filter(applied -> applied.value().epoch().compareTo(epoch) < 0)
                .ifPresent(_ ->
                        found.add(
                                "pool " + name + " is still paused or routes to a former primary"));
    }
}
