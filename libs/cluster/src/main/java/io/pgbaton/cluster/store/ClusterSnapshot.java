package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All etcd keys of one cluster, read at a single revision, so that a decision that depends on
 * several keys sees a consistent state.
 */
public final class ClusterSnapshot {

    private final Store store;
    private final String cluster;
    private final List<Store.RawEntry> entries;

    private ClusterSnapshot(Store store, String cluster, List<Store.RawEntry> entries) {
        this.store = store;
        this.cluster = cluster;
        this.entries = entries;
    }

    /** Reads all keys of a cluster in one request. */
    public static ClusterSnapshot read(Store store, String cluster) {
        return new ClusterSnapshot(
                store, cluster, store.list(Key.clusterPrefix(cluster)).entries());
    }

    /** Returns whether etcd has no keys for this cluster. */
    public boolean unknown() {
        return entries.isEmpty();
    }

    public String cluster() {
        return cluster;
    }

    /** Returns one of this cluster's keys; empty if it did not exist. */
    public <T> Optional<Versioned<T>> get(Key<T> key) {
        return entries.stream()
                .filter(entry -> entry.path().equals(key.path()))
                .findFirst()
                .map(entry -> store.read(entry, key.type()));
    }

    /** Returns the stored cluster file. */
    public DeclaredFile declaredFile() {
        return new DeclaredFile(
                get(Key.spec(cluster)).orElse(null),
                get(Key.file(cluster)).orElse(null),
                get(Key.members(cluster)).orElse(null));
    }

    /** Returns the value of one of this cluster's keys; null if the key does not exist. */
    public <T> @Nullable T value(Key<T> key) {
        return get(key).map(Versioned::value).orElse(null);
    }

    /** Returns the identified servers for a cluster file; null if servers are not identified. */
    public @Nullable KnownServers servers(ClusterSpec declared) {
        return KnownServers.of(
                declared, value(Key.identities(cluster)), value(Key.topology(cluster)));
    }

    /** Returns a cluster file with each node at the address where it was last identified. */
    public ClusterSpec effectiveSpec(ClusterSpec declared) {
        KnownServers servers = servers(declared);
        return servers == null ? declared : servers.effective();
    }

    /** Returns the values of this cluster's keys that have the given prefix, sorted by key. */
    public <T> List<T> values(String prefix, Class<T> type) {
        return entries.stream()
                .filter(entry -> entry.path().startsWith(prefix))
                .map(entry -> store.read(entry, type).value())
                .toList();
    }
}
