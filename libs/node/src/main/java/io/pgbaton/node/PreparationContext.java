package io.pgbaton.node;

import io.pgbaton.cluster.store.Store;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a preparation needs besides the node's own files.
 *
 * @param etcd connects to etcd
 * @param namedCluster the cluster that the operator named; null to use the only one in etcd
 * @param clusters finds the cluster in etcd, or throws a {@link PreparationException}
 * @param sleep waits for the given number of milliseconds
 */
public record PreparationContext(
        Supplier<Store> etcd,
        @Nullable String namedCluster,
        Function<Store, String> clusters,
        InstantSource clock,
        LongConsumer sleep) {

    String cluster(Store store) {
        return clusters.apply(store);
    }
}
