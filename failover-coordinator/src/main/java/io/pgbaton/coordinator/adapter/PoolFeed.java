package io.pgbaton.coordinator.adapter;

import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the health-monitors' latest observations of one cluster's pools. Thread-safe. */
public final class PoolFeed {

    /** How long an observation of a pool is valid. The monitors check each pool once a second. */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final Map<String, Map<String, Arrival>> byPool = new HashMap<>();

    private Set<String> outOfService = Set.of();

    private record Arrival(PoolObserved seen, long nanos) {}

    /** Adds an observation that has just arrived. */
    public synchronized void add(PoolObserved seen) {
        byPool.computeIfAbsent(seen.pool(), pool -> new HashMap<>())
                .put(seen.vantage(), new Arrival(seen, System.nanoTime()));
    }

    /** Records the pools that Kubernetes sends no clients to. */
    public synchronized void setOutOfService(Set<String> pools) {
        outOfService = Set.copyOf(pools);
    }

    /** The pools that Kubernetes sends no clients to. A switchover does not wait for them. */
    public synchronized Set<String> outOfService() {
        return outOfService;
    }

    /** The recent observations of all vantages. */
    public synchronized List<PoolObserved> fresh() {
        long oldest = System.nanoTime() - MAX_AGE.toNanos();
        return byPool.values().stream()
                .flatMap(vantages -> vantages.values().stream())
                .filter(arrival -> arrival.nanos() - oldest > 0)
                .map(Arrival::seen)
                .toList();
    }

    /** Returns the reachability of each pool that any vantage has reported on recently. */
    public synchronized Map<String, PoolReachability> reachabilityByPool() {
        Map<String, PoolReachability> snapshots = new TreeMap<>();
        long oldest = System.nanoTime() - MAX_AGE.toNanos();
        byPool.forEach((pool, vantages) ->
                vantages.values().stream()
                        .filter(arrival -> arrival.nanos() - oldest > 0)
                        .map(arrival -> reachability(arrival.seen()))
                        .forEach(reachability ->
                                snapshots.merge(pool, reachability, PoolFeed::better)));
        outOfService.forEach(
                pool -> snapshots.computeIfPresent(pool, (name, sight) -> sight.asOutOfService()));
        return snapshots;
    }

    private static PoolReachability reachability(PoolObserved seen) {
        if (!seen.reachable()) {
            return new PoolReachability(false, "does not respond: " + seen.detail());
        }
        Long queryWait = seen.queryWaitMillis();
        return new PoolReachability(
                true,
                "responds to vantage " + seen.vantage(),
                seen.remarks() == null ? List.of() : seen.remarks(),
                seen.paused(),
                shut(seen),
                queryWait == null ? null : Duration.ofMillis(queryWait),
                false);
    }

    private static PoolObserved.@Nullable Logins shut(PoolObserved seen) {
        PoolObserved.Logins logins = seen.logins();
        return logins == null || logins.outcome() == ProbeOutcome.ANSWERED ? null : logins;
    }

    private static PoolReachability better(PoolReachability one, PoolReachability other) {
        if (!one.reachable() || !other.reachable()) {
            return one.reachable() ? one : other;
        }
        // All vantages share the path from the pool to the server, so one failed login is enough.
        return one.shut() == null ? other : one;
    }
}
