package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that the store has of one cluster, in one revision: what is decided by more than one key is
 * decided by keys that stood together.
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

    /** Reads them, once. */
    public static ClusterSnapshot read(Store store, String cluster) {
        return new ClusterSnapshot(
                store, cluster, store.list(Key.clusterPrefix(cluster)).entries());
    }

    /** Whether the store has nothing of it. */
    public boolean unknown() {
        return entries.isEmpty();
    }

    public String cluster() {
        return cluster;
    }

    /** One of this cluster's keys; empty where it was not there. */
    public <T> Optional<Versioned<T>> get(Key<T> key) {
        return entries.stream()
                .filter(entry -> entry.path().equals(key.path()))
                .findFirst()
                .map(entry -> store.read(entry, key.type()));
    }

    /** The cluster file. */
    public DeclaredFile declared() {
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
                declared,
                value(Key.identities(cluster)),
                value(Key.topology(cluster)),
                value(Key.decider(cluster)));
    }

    /** Returns a cluster file with each node at the address where it was last identified. */
    public ClusterSpec effective(ClusterSpec declared) {
        KnownServers servers = servers(declared);
        return servers == null ? declared : servers.effective();
    }

    /** The values of all keys below a prefix of this cluster's, sorted by key. */
    public <T> List<T> values(String prefix, Class<T> type) {
        return entries.stream()
                .filter(entry -> entry.path().startsWith(prefix))
                .map(entry -> store.read(entry, type).value())
                .toList();
    }
}
