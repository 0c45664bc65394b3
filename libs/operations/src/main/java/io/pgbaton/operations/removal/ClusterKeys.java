package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PendingRemoval;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the changes that delete what etcd has of one cluster. */
final class ClusterKeys {

    private ClusterKeys() {}

    /**
     * Returns the deletion of each key, except for the keys that a removal needs until its end, and
     * for a cluster file that was applied in the meantime.
     */
    static List<Change<?>> deletions(Store store, String cluster) {
        Set<String> kept =
                Set.of(
                        PendingRemoval.key(cluster).path(),
                        Key.decider(cluster).path(),
                        Key.identities(cluster).path(),
                        Key.spec(cluster).path(),
                        Key.file(cluster).path());
        List<Change<?>> changes = new ArrayList<>();
        Stream.of(
                        Key.clusterPrefix(cluster),
                        Key.poolsPrefix(cluster),
                        Key.pausesPrefix(cluster),
                        Key.poolClaim(cluster, "").path(),
                        Key.byHand(cluster, "").path(),
                        Key.alertsPrefix(cluster),
                        BackupKeys.prefix(cluster))
                .flatMap(prefix -> store.list(prefix).entries().stream())
                .filter(entry -> !kept.contains(entry.path()))
                .forEach(entry -> changes.add(deletion(entry)));
        store.get(Key.fleet()).flatMap(ledger -> without(ledger, cluster)).ifPresent(changes::add);
        return changes;
    }

    private static Change<?> deletion(Store.RawEntry entry) {
        return new Change<>(new Key<>(entry.path(), Object.class), entry.modRevision(), null, 0);
    }

    private static Optional<Change<FleetLedger>> without(
            Versioned<FleetLedger> ledger, String cluster) {
        FleetLedger others =
                new FleetLedger(
                        ledger.value().begun().stream()
                                .filter(entry -> !entry.cluster().equals(cluster))
                                .toList());
        return others.equals(ledger.value())
                ? Optional.empty()
                : Optional.of(Change.replace(Key.fleet(), ledger, others));
    }

    static <T> Change<T> deletion(ClusterSnapshot snapshot, Key<T> key) {
        return snapshot.get(key)
                .map(found -> Change.delete(key, found))
                .orElseGet(() -> new Change<>(key, 0, null, 0));
    }

    /** Returns the changes that delete all keys with these prefixes. */
    static List<Change<?>> deletionsBelow(Store store, Stream<String> prefixes) {
        return prefixes.flatMap(prefix -> store.list(prefix).entries().stream())
                .<Change<?>>map(ClusterKeys::deletion)
                .toList();
    }
}
