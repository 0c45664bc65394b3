package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Configurator;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Tracks which of pgbaton's own components are running, from their registrations in etcd and their
 * responses. Reads etcd on a separate thread, so that failure detection never waits for it.
 */
final class ComponentWatch {

    private static final Logger LOG = Logger.getLogger(ComponentWatch.class);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);

    private final DeciderContext decider;
    private final ClusterSpec spec;
    private final Timers timers;
    private volatile Registered registered =
            new Registered(Map.of(), List.of(), Set.of(), Map.of(), false);
    private volatile Set<String> filling = Set.of();
    private volatile Set<String> learners = Set.of();

    private record Registered(
            Map<String, String> monitors,
            List<Member> coordinators,
            Set<String> unroutedPools,
            Map<String, PoolRecord> pools,
            boolean unreported) {}

    /**
     * What the pool-configurators have recorded about a pool.
     *
     * @param applied the epoch whose primary the pool routes to
     * @param byHand the databases that an operator has paused
     */
    private record PoolRecord(Epoch applied, Set<String> byHand) {}

    /**
     * @param nanoTime a monotonic clock
     */
    ComponentWatch(DeciderContext decider, ClusterSpec spec, LongSupplier nanoTime) {
        this.decider = decider;
        this.spec = spec;
        this.timers = new Timers(nanoTime);
    }

    private void refresh() {
        if (timers.claimIfDue(this, REFRESH_INTERVAL)) {
            Thread.ofVirtual().name("parts").start(this::read);
        }
    }

    private void read() {
        recordEtcdMembers(decider.store().members());
        try {
            register(decider.cached().get());
        } catch (StoreUnavailable e) {
            LOG.debugf("cannot read the registered services from etcd cause=%s", e.getMessage());
        }
    }

    /**
     * Records which etcd members are nearly full, and which are learners. A completely full member
     * is listed only if it was listed before: etcd then accepts no new alert, and the gateway
     * reports the problem instead (EtcdAlerts).
     */
    private void recordEtcdMembers(List<StoreMember> members) {
        Set<String> before = filling;
        filling =
                members.stream()
                        .filter(m -> m.nearQuota() || (m.full() && before.contains(m.name())))
                        .map(StoreMember::name)
                        .collect(Collectors.toUnmodifiableSet());
        learners =
                members.stream()
                        .filter(StoreMember::learner)
                        .map(StoreMember::name)
                        .collect(Collectors.toUnmodifiableSet());
    }

    private void register(Store store) {
        Map<String, String> monitors = new HashMap<>();
        store.list(Key.monitorsPrefix())
                .entries()
                .forEach(entry ->
                        monitors.put(
                                Key.vantage(entry.path()),
                                store.read(entry, Member.class).value().address()));
        registered =
                new Registered(
                        monitors,
                        store.list(Key.coordinatorsPrefix()).entries().stream()
                                .map(entry -> store.read(entry, Member.class).value())
                                .toList(),
                        poolsWithoutConfigurator(store),
                        pools(store),
                        store.get(ReceiverKeys.sender()).isEmpty()
                                && !store.list(ReceiverKeys.declaredPrefix()).entries().isEmpty());
    }

    private Map<String, PoolRecord> pools(Store store) {
        Map<String, PoolRecord> pools = new HashMap<>();
        for (ClusterSpec.Pool pool : spec.pools()) {
            pools.put(
                    pool.name(),
                    new PoolRecord(
                            store.get(Key.pool(spec.name(), pool.name()))
                                    .map(found -> found.value().epoch())
                                    .orElse(Epoch.NONE),
                            store.get(Key.byHand(spec.name(), pool.name()))
                                    .<Set<String>>map(found -> found.value().names())
                                    .orElse(Set.of())));
        }
        return pools;
    }

    /**
     * Returns the paused databases that pgbaton itself has no reason to pause. pgbaton pauses a
     * pool until the pool routes to the current primary, and while that primary is suspected; an
     * operator must not resume those.
     */
    private List<String> pausedByOthers(
            String pool, List<String> paused, Topology topology, boolean suspected) {
        PoolRecord known = registered.pools().get(pool);
        if (known == null || !known.applied().equals(topology.epoch())) {
            return List.of();
        }
        return suspected ? paused.stream().filter(known.byHand()::contains).toList() : paused;
    }

    /** Returns the pools that once had a pool-configurator and have no running one. */
    private Set<String> poolsWithoutConfigurator(Store store) {
        List<Configurator> known = configurators(store, Key.configuratorsKnownPrefix());
        List<Configurator> live = configurators(store, Key.configuratorsPrefix());
        return spec.pools().stream()
                .map(ClusterSpec.Pool::name)
                .filter(pool -> known.stream().anyMatch(one -> one.manages(pool)))
                .filter(pool -> live.stream().noneMatch(one -> one.manages(pool)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private List<Configurator> configurators(Store store, String prefix) {
        return store.list(prefix).entries().stream()
                .filter(entry ->
                        Configurator.mayServe(entry.path().substring(prefix.length()), spec.name()))
                .map(entry -> store.read(entry, Configurator.class).value())
                .toList();
    }

    /**
     * Returns the last known state of the components. Never blocks.
     *
     * @param suspected whether the primary is suspected, so that the pools are asked to pause
     */
    ComponentStatus snapshot(Topology topology, boolean suspected) {
        refresh();
        Store.StoreHealth health = decider.store().health();
        Map<String, String> down = new HashMap<>();
        Map<String, PoolObserved.Logins> shut = new HashMap<>();
        Map<String, List<String>> paused = new HashMap<>();
        decider.pools()
                .reachabilityByPool()
                .forEach((pool, reachability) -> {
                    if (!reachability.reachable()) {
                        down.put(pool, reachability.detail());
                    }
                    if (reachability.shut() != null) {
                        shut.put(pool, reachability.shut());
                    }
                    List<String> held =
                            pausedByOthers(pool, reachability.paused(), topology, suspected);
                    if (!held.isEmpty()) {
                        paused.put(pool, held);
                    }
                });
        return new ComponentStatus(
                registered.monitors(),
                decider.evidence().overloadedVantages(),
                registered.coordinators().size(),
                health.reachable().size() + health.unreachable().size(),
                health.unreachable(),
                filling,
                learners,
                registered.unroutedPools(),
                registered.unreported(),
                decider.events().deliveryError().orElse(null),
                down,
                shut,
                paused,
                new ComponentStatus.Addresses(
                        health.reachable().stream()
                                .filter(member -> !learners.contains(member))
                                .toList(),
                        registered.coordinators().stream()
                                .map(member ->
                                        new ComponentStatus.Instance(member.id(), member.address()))
                                .toList()));
    }
}
