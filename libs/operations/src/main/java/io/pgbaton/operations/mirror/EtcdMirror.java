package io.pgbaton.operations.mirror;

import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Store.RawEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cache of pgbaton's etcd keys that a watch keeps current, so that periodic readers
 * cause no load on etcd. While etcd is unreachable, the cache keeps its last state and {@link
 * #isReachable} returns false.
 */
public final class EtcdMirror implements AutoCloseable {

    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(30);

    private final Store store;
    private final EtcdCache cache;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    private record Listener(String prefix, Runnable action) {

        boolean hears(EtcdCache.ChangeBatch changes) {
            return changes.changes().stream().anyMatch(change -> change.path().startsWith(prefix));
        }
    }

    /** Creates a mirror of all keys. */
    public EtcdMirror(Store store) {
        this(store, Key.ROOT);
    }

    /** Creates a mirror of the keys with this prefix. All other keys appear to be absent. */
    public EtcdMirror(Store store, String prefix) {
        this.store = store;
        this.cache =
                new EtcdCache(
                        store,
                        prefix,
                        new EtcdCache.Listener() {

                            @Override
                            public void changed(EtcdCache.ChangeBatch changes) {
                                listeners.stream()
                                        .filter(listener -> listener.hears(changes))
                                        .forEach(listener -> listener.action().run());
                            }

                            @Override
                            public void polled() {
                                listeners.forEach(listener -> listener.action().run());
                            }
                        });
    }

    /** Starts reading etcd in the background. Does not block, even if etcd is unreachable. */
    public void start() {
        cache.startSyncing(RELIST_INTERVAL);
    }

    /**
     * Registers an action to run whenever a key with this prefix may have changed. The action must
     * not block.
     */
    public void onChange(String prefix, Runnable action) {
        listeners.add(new Listener(prefix, action));
    }

    /** Returns whether all keys have been read at least once. */
    public boolean loaded() {
        return cache.loaded();
    }

    /** Returns whether etcd is currently reachable. */
    public boolean isReachable() {
        return cache.isReachable();
    }

    /** Returns the cached entries with this prefix, sorted by path. */
    public List<RawEntry> entriesWithPrefix(String prefix) {
        return cache.entriesUnder(prefix);
    }

    @Nullable RawEntry at(String path) {
        return cache.entryAt(path).orElse(null);
    }

    /** Returns a read-only {@link Store} that is backed by this cache. */
    public Store view() {
        return new MirroredStore(this, store, true);
    }

    /**
     * Returns the {@link #view}, or etcd itself while the cache may be outdated, so that a read
     * fails during an outage.
     */
    public Store viewIfCurrent() {
        return cache.current() && cache.isReachable() ? view() : store;
    }

    /** Returns a {@link #view} that does not query the status of the etcd members. */
    public Store viewWithoutMembers() {
        return new MirroredStore(this, store, false);
    }

    @Override
    public void close() {
        cache.close();
    }
}
