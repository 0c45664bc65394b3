package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Store.KeyChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Provides a current view of every cluster's keys in etcd, kept up to date by a {@link EtcdCache}.
 *
 * <p>The consumer receives each cluster's views in order, on a virtual thread for that cluster, and
 * may block. Changes that occur in the meantime are merged into one view with the latest state.
 * While etcd is unavailable, the last views are kept, and {@link #age} reports how stale they may
 * be.
 */
public final class ClusterFeed implements AutoCloseable {

    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_AGE = Duration.ofSeconds(3);

    private final Function<StoredSpec, ClusterSpec> specReader;
    private final Consumer<ClusterView> onChange;
    private final Map<String, ClusterParts> parts = new HashMap<>();
    private final Map<String, ClusterView> views = new ConcurrentHashMap<>();
    private final Map<String, Conflated<ClusterView>> outlets = new HashMap<>();
    private final EtcdCache cache;
    private volatile Consumer<ClusterView> lost = view -> {};

    /**
     * Creates a feed that parses cluster files with this version's reader.
     *
     * @param onChange called once for each existing cluster and then whenever a cluster changes; a
     *     cluster without any remaining keys is reported as an empty view
     */
    public ClusterFeed(Store store, Consumer<ClusterView> onChange) {
        this(store, ClusterFeed::parse, onChange);
    }

    /**
     * Creates a feed that parses cluster files with the given function.
     *
     * @param specReader parses a stored cluster file; an exception that it throws becomes the
     *     view's {@code specError}
     */
    public ClusterFeed(
            Store store,
            Function<StoredSpec, ClusterSpec> specReader,
            Consumer<ClusterView> onChange) {
        this(store, Key.clustersPrefix(), specReader, onChange);
    }

    /** Creates a feed of one cluster, for an etcd user that may not read the keys of others. */
    public static ClusterFeed ofCluster(
            Store store, String cluster, Consumer<ClusterView> onChange) {
        return new ClusterFeed(store, Key.clusterPrefix(cluster), ClusterFeed::parse, onChange);
    }

    private static ClusterSpec parse(StoredSpec stored) {
        return ClusterSpecReader.readStored(stored.yaml());
    }

    private ClusterFeed(
            Store store,
            String prefix,
            Function<StoredSpec, ClusterSpec> specReader,
            Consumer<ClusterView> onChange) {
        this.specReader = specReader;
        this.onChange = onChange;
        this.cache =
                new EtcdCache(
                        store,
                        prefix,
                        new EtcdCache.Listener() {

                            @Override
                            public void changed(EtcdCache.ChangeBatch changes) {
                                take(changes);
                            }

                            @Override
                            public void lost() {
                                views.values().forEach(lost);
                            }
                        });
    }

    /**
     * Sets the action to run when etcd comes back with older data or none. The action receives the
     * last view of each cluster before any view changes, and is called again if it throws {@link
     * StoreUnavailable}.
     */
    public void onLoss(Consumer<ClusterView> action) {
        lost = action;
    }

    /** Starts reading etcd in the background. Returns immediately, even if etcd is unavailable. */
    public void start() {
        Thread.startVirtualThread(() -> {
            Json.warmUp(ClusterParts.RECOVERY_TYPES);
            cache.startSyncing(RELIST_INTERVAL);
        });
    }

    /** Returns the current views by cluster name. */
    public Map<String, ClusterView> views() {
        return Map.copyOf(views);
    }

    /**
     * Returns the view of one cluster; empty if etcd has no keys for it or has never been reached.
     */
    public Optional<ClusterView> view(String cluster) {
        return Optional.ofNullable(views.get(cluster));
    }

    /** Returns whether all keys have been read at least once. */
    public boolean loaded() {
        return cache.loaded();
    }

    /** Returns the time since etcd last responded, or a very long duration if it never has. */
    public Duration age() {
        return cache.age();
    }

    /** Returns whether etcd has responded within the last 3 s. */
    public boolean fresh() {
        return age().compareTo(MAX_AGE) < 0;
    }

    /** Requests that all keys be read again soon. */
    public void refresh() {
        cache.refresh();
    }

    @Override
    public void close() {
        cache.close();
    }

    private synchronized void take(EtcdCache.ChangeBatch changes) {
        if (changes.fromScratch()) {
            parts.values().forEach(ClusterParts::markStaleAfterDataLoss);
        }
        Set<String> changed = new LinkedHashSet<>();
        for (KeyChange change : changes.changes()) {
            Place place = Place.of(change.path());
            if (place != null
                    && partsOf(place.cluster)
                            .applyChange(
                                    place.part,
                                    change.json(),
                                    change.createRevision(),
                                    change.modRevision())) {
                changed.add(place.cluster);
            }
        }
        changed.forEach(cluster -> publish(cluster, changes.revision()));
    }

    private void publish(String cluster, long revision) {
        ClusterParts known = partsOf(cluster);
        ClusterView view = known.view(revision);
        if (known.isEmpty()) {
            views.remove(cluster);
        } else {
            views.put(cluster, view);
        }
        outlets.computeIfAbsent(cluster, c -> new Conflated<>("cluster-feed " + c, onChange))
                .offer(view);
    }

    private ClusterParts partsOf(String cluster) {
        return parts.computeIfAbsent(cluster, c -> new ClusterParts(c, specReader));
    }

    /** The path of an etcd key, split into the cluster's name and the rest. */
    private record Place(String cluster, String part) {

        static @Nullable Place of(String path) {
            String rest = path.substring(Key.clustersPrefix().length());
            int slash = rest.indexOf('/');
            return slash < 1
                    ? null
                    : new Place(rest.substring(0, slash), rest.substring(slash + 1));
        }
    }
}
