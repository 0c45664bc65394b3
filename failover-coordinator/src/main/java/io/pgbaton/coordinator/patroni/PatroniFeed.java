package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the etcd keys of one Patroni cluster, with a watch for prompt updates and a full read
 * every 2 s in case the watch misses one. Never writes to etcd. {@link #currentState} is used by
 * one thread; changes arrive on other threads.
 */
public final class PatroniFeed implements AutoCloseable {

    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(2);

    private final String prefix;
    private final EtcdCache cache;
    private final AtomicInteger changes = new AtomicInteger();
    private @Nullable State state;

    /** The state parsed from Patroni's keys, and the value of the change counter at that time. */
    private record State(int changes, PatroniState patroni) {}

    /**
     * Creates the feed without reading from etcd.
     *
     * @param onChange called when a key has changed; must not block
     */
    public PatroniFeed(Store store, Patroni patroni, Runnable onChange) {
        this.prefix = patroni.keyPrefix();
        this.cache =
                new EtcdCache(
                        store,
                        prefix,
                        batch -> {
                            changes.incrementAndGet();
                            onChange.run();
                        });
    }

    /** Returns the common prefix of this Patroni cluster's keys. */
    public String prefix() {
        return prefix;
    }

    /** Returns the current state of Patroni's keys, or empty until they have been read once. */
    public Optional<PatroniState> currentState() {
        cache.readIfDue(RELIST_INTERVAL);
        if (!cache.loaded()) {
            return Optional.empty();
        }
        int seen = changes.get();
        State known = state;
        if (known == null || known.changes() != seen) {
            Map<String, String> keys = new HashMap<>();
            cache.entriesUnder(prefix)
                    .forEach(e -> keys.put(e.path().substring(prefix.length()), e.json()));
            known = new State(seen, PatroniState.of(keys));
            state = known;
        }
        return Optional.of(known.patroni());
    }

    /**
     * Returns why etcd denies access to Patroni's keys, with the remedy. While access is denied,
     * {@link #currentState} returns stale data. Returns empty if the keys can be read, or if etcd
     * does not respond at all.
     */
    public Optional<String> accessError() {
        return Optional.ofNullable(cache.accessDenial())
                .map(why ->
                        "etcd denies pgbaton read access to Patroni's keys (%s): run etcdctl role grant-permission ROLE --prefix=true read %s"
                                .formatted(why, prefix));
    }

    /** Returns a message saying that Patroni has no leader under this prefix, with the remedy. */
    public String noLeaderMessage() {
        // With Citus, a group number follows the prefix (patroni/dcs/__init__.py, client_path).
        boolean groups =
                cache.entriesUnder(prefix).stream()
                        .map(entry -> entry.path().substring(prefix.length()))
                        .anyMatch(path -> path.matches("[0-9]+/.*"));
        return groups
                ? "%s contains the groups of a Citus cluster; declare each group as a separate cluster, for example group 0 with spec.patroni: { namespace: %s, scope: \"0\" }"
                        .formatted(prefix, prefix.substring(0, prefix.length() - 1))
                : "Patroni has no leader under %s in pgbaton's etcd; correct spec.patroni, or see patronictl list"
                        .formatted(prefix);
    }

    @Override
    public void close() {
        cache.close();
    }
}
