package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Raises the alert {@code pool-not-following} while a pool does not route to the sealed primary, so
 * that its clients wait or reach the old primary. The pool-configurators cannot report this
 * themselves: none may be running, and if one fails, another may succeed. Used by one thread at a
 * time.
 */
public final class MisroutedPoolAlert {

    private static final Logger LOG = Logger.getLogger(MisroutedPoolAlert.class);

    /**
     * The delay before the alert fires, long enough for a restarted pool to be configured again.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final Supplier<Store> store;
    private final RecoveryContext context;
    private final Timers timers;

    /**
     * @param store returns the view of etcd to read from
     * @param nanoTime a monotonic clock
     */
    public MisroutedPoolAlert(
            Supplier<Store> store, RecoveryContext context, LongSupplier nanoTime) {
        this.store = store;
        this.context = context;
        this.timers = new Timers(nanoTime);
    }

    /** Checks every pool's routing, unless the last check was very recent. */
    public void check(Topology topology) {
        if (!timers.claimIfDue(this, CHECK_INTERVAL)) {
            return;
        }
        try {
            context.spec().pools().forEach(pool -> check(pool.name(), topology));
            clearRemoved();
        } catch (StoreUnavailable e) {
            LOG.debugf("pool routing check failed reason=%s", e.getMessage());
        }
    }

    private void check(String pool, Topology topology) {
        AppliedPool applied =
                store.get()
                        .get(Key.pool(context.spec().name(), pool))
                        .map(found -> found.value())
                        .orElse(null);
        Alert alert = new Alert(context, pool, AlertKind.POOL_NOT_FOLLOWING);
        boolean routed = applied != null && applied.epoch().compareTo(topology.epoch()) >= 0;
        // Each epoch is timed separately: a pool is behind for a moment after every role change.
        Duration behind = timers.track(pool, routed ? null : topology.epoch());
        if (routed) {
            alert.clear();
        } else if (behind.compareTo(TIMEOUT) >= 0) {
            alert.raise(Severity.CRITICAL, text(pool, applied, topology));
        }
    }

    private static String text(String pool, @Nullable AppliedPool applied, Topology topology) {
        return applied == null
                ? "no pool-configurator has configured pool %s yet; check that one is running, and see its log"
                        .formatted(pool)
                : "pool %s was last routed to %s, but the primary is %s; see the log of pool-configurator %s"
                        .formatted(pool, applied.target(), topology.primary(), applied.by());
    }

    /**
     * Clears the alerts of pools that were removed from the cluster file, because no check would
     * resolve them.
     */
    private void clearRemoved() {
        String prefix =
                Key.alertsPrefix(context.spec().name())
                        + AlertKind.POOL_NOT_FOLLOWING.label()
                        + "/";
        var declared =
                context.spec().pools().stream()
                        .map(ClusterSpec.Pool::name)
                        .collect(Collectors.toSet());
        store.get().list(prefix).entries().stream()
                .map(entry -> entry.path().substring(prefix.length()))
                .filter(pool -> !declared.contains(pool))
                .forEach(pool -> new Alert(context, pool, AlertKind.POOL_NOT_FOLLOWING).clear());
    }
}
