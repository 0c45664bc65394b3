package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.PoolDrifted;
import io.pgbaton.events.PoolFailed;
import io.pgbaton.events.PoolPaused;
import io.pgbaton.events.PoolResumed;
import io.pgbaton.pools.domain.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reports what happens to a pool in events, in the log and in its etcd record. Reporting runs
 * afterwards on a separate thread, so that it never delays the pool.
 */
final class PoolReporter implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PoolReporter.class);

    /**
     * The number of attempts to record a completed pause. Each attempt has the etcd client's own
     * timeout, and a switchover does not wait long.
     */
    private static final int QUIET_ATTEMPTS = 3;

    private final PoolIdentity identity;
    private final PoolPorts ports;
    private final ExecutorService reportExecutor =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("pool-reporter").factory());
    private volatile Epoch recorded = Epoch.NONE;
    private volatile @Nullable Target recordedTarget;
    private final AtomicBoolean recording = new AtomicBoolean();
    private volatile Epoch announced = Epoch.NONE;
    private volatile @Nullable String failure;

    PoolReporter(PoolIdentity identity, PoolPorts ports) {
        this.identity = identity;
        this.ports = ports;
    }

    /** Returns the reason why the last attempt failed, or null if it succeeded. */
    @Nullable String failure() {
        return failure;
    }

    /** Sets the applied epoch that was found in etcd at startup. */
    void initAppliedEpoch(Epoch epoch) {
        recorded = epoch;
        announced = epoch;
    }

    void paused(String reason, Duration took) {
        ports.meter().recordPaused(took);
        Instant at = now();
        reportExecutor.execute(() -> {
            LOG.infof("pool paused %s reason=%s tookMillis=%s", identity, reason, millis(took));
            ports.events()
                    .accept(
                            new PoolPaused(
                                    identity.cluster(),
                                    identity.pool(),
                                    identity.spec().databases(),
                                    reason,
                                    millis(took),
                                    at));
        });
    }

    /**
     * Records in etcd that no transaction is running, which the decider of a switchover waits for.
     * The write is attempted up to three times.
     */
    void recordDrainedAsync(Epoch epoch) {
        Thread.ofVirtual().name("pool-quiet").start(() -> recordQuiet(epoch));
    }

    private synchronized void recordQuiet(Epoch epoch) {
        for (int attempt = 1; attempt <= QUIET_ATTEMPTS; attempt++) {
            try {
                ports.pauses().recordPaused(epoch);
                return;
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot record the pause in etcd %s reason=%s", identity, e.getMessage());
            }
        }
    }

    void resumed(String reason) {
        Instant at = now();
        reportExecutor.execute(() -> {
            LOG.infof("pool resumed %s reason=%s", identity, reason);
            ports.events()
                    .accept(
                            new PoolResumed(
                                    identity.cluster(),
                                    identity.pool(),
                                    identity.spec().databases(),
                                    reason,
                                    at));
        });
    }

    /**
     * Reports that the pool serves a target. The event is published by the configurator that
     * records the target in etcd first, or by every configurator if etcd is unreachable. Later
     * calls retry the record until it is written.
     */
    void reportApplied(Target target, Duration took) {
        boolean known = target.epoch().compareTo(recorded) < 0 || target.equals(recordedTarget);
        if (known || !recording.compareAndSet(false, true)) {
            return;
        }
        Instant at = now();
        reportExecutor.execute(() -> {
            try {
                boolean first = ports.applied().raise(target);
                recorded = target.epoch();
                recordedTarget = target;
                announce(target, took, at, first);
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot record the applied epoch in etcd %s reason=%s",
                        identity, e.getMessage());
                announce(target, took, at, true);
            } finally {
                recording.set(false);
            }
        });
    }

    private void announce(Target target, Duration took, Instant at, boolean first) {
        if (target.epoch().compareTo(announced) <= 0) {
            return;
        }
        announced = target.epoch();
        LOG.infof(
                "pool routing applied %s epoch=%s target=%s tookMillis=%s",
                identity, target.epoch(), target.endpoint(), millis(took));
        if (first) {
            ports.events()
                    .accept(
                            new PoolApplied(
                                    identity.cluster(),
                                    identity.pool(),
                                    target.epoch().number(),
                                    target.endpoint(),
                                    millis(took),
                                    at));
        }
    }

    void drifted(Epoch epoch, String expected, String found) {
        ports.meter().recordDrift();
        Instant at = now();
        reportExecutor.execute(() -> {
            LOG.warnf(
                    "pool configuration drifted %s epoch=%s expected=%s found=%s",
                    identity, epoch, expected, found);
            ports.events()
                    .accept(
                            new PoolDrifted(
                                    identity.cluster(),
                                    identity.pool(),
                                    epoch.number(),
                                    expected,
                                    found,
                                    at));
        });
    }

    /**
     * Reports a failure. The same reason is reported only once, until the pool recovers or the
     * reason changes.
     */
    void reportFailure(Epoch epoch, String reason) {
        ports.meter().recordFailure();
        if (reason.equals(failure)) {
            return;
        }
        failure = reason;
        Instant at = now();
        reportExecutor.execute(() -> {
            LOG.warnf("pool reconciliation failed %s epoch=%s reason=%s", identity, epoch, reason);
            ports.events()
                    .accept(
                            new PoolFailed(
                                    identity.cluster(),
                                    identity.pool(),
                                    epoch.number(),
                                    reason,
                                    at));
        });
    }

    /** Clears the failure, because the last check found nothing to do. */
    void clearFailure() {
        failure = null;
    }

    /** Runs a slow action on the reporting thread. */
    void runLater(Runnable action) {
        reportExecutor.execute(action);
    }

    @Override
    public void close() {
        reportExecutor.close();
    }

    private Instant now() {
        return ports.clock().instant();
    }

    private static double millis(Duration took) {
        return Math.round(took.toNanos() / 1e3) / 1e3;
    }
}
