package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Configurator;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.SuspendedCluster;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Hides a cluster from the services without losing its state, and brings it back
 * (docs/design/decisions/0136). Unlike a {@link ClusterRemoval}, this needs no running node and
 * changes none. Each method can be repeated after an interruption.
 */
public record ClusterSuspension(Store store, String cluster) {

    private static final int BATCH = 100;

    /**
     * Takes the next step of a suspension: deletes the cluster file, and sets the topology aside
     * once no decider is left to change it.
     *
     * @return whether the suspension is complete
     */
    public boolean advance(Requester requester, Instant now) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        if (snapshot.declaredFile().current().isPresent()) {
            List<Change<?>> changes =
                    new ArrayList<>(
                            List.of(
                                    ClusterKeys.deletion(snapshot, Key.spec(cluster)),
                                    ClusterKeys.deletion(snapshot, Key.file(cluster))));
            changes.addAll(
                    new AuditLog(store, cluster)
                            .changesToAdd(
                                    OperationRecord.of(
                                            OperationType.CLUSTER_REMOVE,
                                            requester,
                                            now,
                                            "the state is kept"),
                                    requester));
            store.commit(null, changes);
            return false;
        }
        Key<SuspendedCluster> key = SuspendedCluster.key(cluster);
        Topology topology = snapshot.value(Key.topology(cluster));
        if (topology != null || snapshot.get(key).isEmpty()) {
            List<Change<?>> changes =
                    List.of(
                            Change.put(key, snapshot.get(key), new SuspendedCluster(now, topology)),
                            ClusterKeys.deletion(snapshot, Key.topology(cluster)),
                            absent(Key.decider(cluster)),
                            absent(Key.spec(cluster)),
                            absent(Key.file(cluster)));
            if (store.commit(null, changes).isEmpty()) {
                return false;
            }
        }
        return delete(
                ClusterKeys.deletionsBelow(
                        store,
                        Stream.of(
                                Key.alertsPrefix(cluster),
                                Key.knownConfigurator(Configurator.idPrefix(cluster)).path())));
    }

    /** Returns the record of the suspension, or empty if the cluster is not suspended. */
    public Optional<SuspendedCluster> find() {
        return store.get(SuspendedCluster.key(cluster)).map(Versioned::value);
    }

    /**
     * Puts the topology back. Store the cluster file only after this has succeeded, or the cluster
     * would be adopted as a new one.
     *
     * @return whether the cluster is no longer suspended
     */
    public boolean resume() {
        Key<SuspendedCluster> key = SuspendedCluster.key(cluster);
        Versioned<SuspendedCluster> found = store.get(key).orElse(null);
        if (found == null) {
            return true;
        }
        List<Change<?>> changes = new ArrayList<>(List.of(Change.delete(key, found)));
        // A topology exists if an administrator has applied a file for this cluster in the
        // meantime.
        if (store.get(Key.topology(cluster)).isEmpty()) {
            changes.add(new Change<>(Key.topology(cluster), 0, found.value().topology(), 0));
        }
        return store.commit(null, changes).isPresent();
    }

    /**
     * Deletes the state of a suspended cluster, except for its audit log, so that a new cluster can
     * have its name.
     *
     * @return whether the cluster is no longer suspended
     */
    public boolean discard() {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        Key<SuspendedCluster> key = SuspendedCluster.key(cluster);
        if (snapshot.get(key).isEmpty()) {
            return true;
        }
        return delete(
                        ClusterKeys.deletions(store, cluster).stream()
                                .filter(change -> !change.key().path().equals(key.path()))
                                .toList())
                && delete(
                        List.of(
                                ClusterKeys.deletion(snapshot, Key.identities(cluster)),
                                ClusterKeys.deletion(snapshot, key)));
    }

    private boolean delete(List<Change<?>> deletions) {
        return deletions.stream()
                .gather(Gatherers.windowFixed(BATCH))
                .allMatch(batch -> store.commit(null, batch).isPresent());
    }

    /** Returns a change that only requires the key to be absent. */
    private static <T> Change<T> absent(Key<T> key) {
        return new Change<>(key, 0, null, 0);
    }
}
