package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.pools.domain.PoolDeclaration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs one worker for each pool of each cluster declared in etcd, and replaces the worker if the
 * pool's definition changes. The views of one cluster must arrive one at a time, but clusters do
 * not wait for one another.
 */
public final class PoolFleet implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PoolFleet.class);

    private final Predicate<String> managesPool;
    private final Function<PoolIdentity, PoolWorker> factory;
    private final Map<String, Map<String, PoolWorker>> workers = new ConcurrentHashMap<>();

    /**
     * Creates a fleet without workers.
     *
     * @param managesPool whether this configurator manages the pool with the given name
     * @param factory creates a worker without starting it
     */
    public PoolFleet(Predicate<String> managesPool, Function<PoolIdentity, PoolWorker> factory) {
        this.managesPool = managesPool;
        this.factory = factory;
    }

    /** Starts, updates and stops workers to match a cluster's latest view. */
    public void accept(ClusterView view) {
        Map<String, PoolIdentity> declared = declared(view.spec());
        Map<String, PoolWorker> before = workers.getOrDefault(view.name(), Map.of());
        Map<String, PoolWorker> after = new HashMap<>();
        List<PoolWorker> ending = new ArrayList<>(before.values());
        declared.forEach((name, identity) -> {
            PoolWorker worker = before.get(name);
            if (worker != null && worker.identity().equals(identity)) {
                ending.remove(worker);
                worker.declare(declaration(identity, view));
                after.put(name, worker);
            }
        });
        ending.forEach(PoolWorker::close);
        declared.forEach(
                (name, identity) -> after.computeIfAbsent(name, n -> started(identity, view)));
        workers.put(view.name(), after);
    }

    private Map<String, PoolIdentity> declared(@Nullable ClusterSpec spec) {
        Map<String, PoolIdentity> declared = new LinkedHashMap<>();
        if (spec == null) {
            return declared;
        }
        for (ClusterSpec.Pool pool : spec.pools()) {
            if (!managesPool.test(pool.name())) {
                continue;
            }
            PoolIdentity identity = PoolIdentity.of(spec, pool);
            if (pool.credentials() == null) {
                LOG.errorf(
                        "cannot manage a pool that has no credentials in the cluster file %s",
                        identity);
            } else {
                declared.put(pool.name(), identity);
            }
        }
        return declared;
    }

    /** Returns the most recently observed status of every pool, sorted by cluster and pool name. */
    public List<PoolStatus> statuses() {
        return workers.values().stream()
                .flatMap(pools -> pools.values().stream())
                .map(PoolWorker::status)
                .sorted(Comparator.comparing(PoolStatus::cluster).thenComparing(PoolStatus::pool))
                .toList();
    }

    @Override
    public void close() {
        workers.values().stream()
                .flatMap(pools -> pools.values().stream())
                .parallel()
                .forEach(PoolWorker::close);
    }

    private PoolWorker started(PoolIdentity identity, ClusterView view) {
        PoolWorker worker = factory.apply(identity);
        worker.declare(declaration(identity, view));
        worker.start();
        LOG.infof("started managing the pool %s console=%s", identity, identity.spec().admin());
        return worker;
    }

    private static PoolDeclaration declaration(PoolIdentity identity, ClusterView view) {
        ClusterSpec spec = view.spec();
        if (spec == null) {
            return PoolDeclaration.NONE;
        }
        PoolDeclaration direct =
                PoolDeclaration.of(
                        spec,
                        value(view.topology()),
                        value(view.journal()),
                        value(view.suspicion()),
                        view.suspicion() == null ? 0 : view.suspicion().createRevision());
        String via = identity.spec().via();
        if (via != null) {
            return spec.pool(via).map(direct::through).orElse(PoolDeclaration.NONE);
        }
        KnownServers servers = view.servers();
        return servers == null ? direct : direct.withIdentityCheck(servers.primaryCheck());
    }

    private static <T> @Nullable T value(@Nullable Versioned<T> versioned) {
        return versioned == null ? null : versioned.value();
    }
}
