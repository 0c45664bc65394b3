package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in the election of the gateway that sends alerts, and notifies all declared receivers
 * while this gateway is elected.
 */
public final class SenderElection implements LeaderElection.Listener, AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(6);

    /** The interval between checks while nothing changes. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final Store store;
    private final EtcdMirror mirror;
    private final Supplier<Map<String, FiringAlert>> unstoredAlerts;
    private final Post post;
    private final InstantSource clock;
    private final LeaderElection election;
    private final Semaphore wake = new Semaphore(0);
    private final AtomicBoolean keysChanged = new AtomicBoolean(true);
    private volatile @Nullable Thread term;
    private volatile Map<String, FiringAlert> unstored = Map.of();

    /**
     * @param unstoredAlerts supplies the firing alerts that are not stored in etcd, by path; they
     *     depend only on the keys in the mirror
     * @param id this gateway's name
     * @param address this gateway's {@code host:port}
     */
    public SenderElection(
            Store store,
            EtcdMirror mirror,
            Supplier<Map<String, FiringAlert>> unstoredAlerts,
            Post post,
            InstantSource clock,
            String id,
            String address) {
        this.store = store;
        this.mirror = mirror;
        this.unstoredAlerts = unstoredAlerts;
        this.post = post;
        this.clock = clock;
        this.election = new LeaderElection(store, ReceiverKeys.sender(), id, address, TTL, this);
        mirror.onChange(Key.ROOT, () -> keysChanged.set(true));
    }

    /** Joins the election. Does not block. */
    public void start() {
        election.start();
    }

    @Override
    public void onElected(LeaderGuard leaderGuard, Lease lease) {
        StoredDeliveryLog log = new StoredDeliveryLog(store, leaderGuard, lease);
        DeciderWatch deciders = new DeciderWatch(store, mirror, leaderGuard, clock);
        TestAlertSender testAlerts = new TestAlertSender(store, mirror, leaderGuard, post, clock);
        signalChange();
        term =
                Thread.ofVirtual()
                        .name("alert-sender")
                        .start(() -> serve(log, deciders, testAlerts));
    }

    @Override
    public void onLost() {
        Thread running = term;
        if (running != null) {
            running.interrupt();
            term = null;
        }
    }

    /** Signals that the alerts or receivers may have changed. Does not block. */
    public void signalChange() {
        wake.release();
    }

    @Override
    public void close() {
        election.close();
    }

    private void serve(StoredDeliveryLog log, DeciderWatch deciders, TestAlertSender testAlerts) {
        Workers workers =
                new Workers(receiver ->
                        new ReceiverWorker(receiver, this::firingAlerts, post, log, clock));
        try (deciders) {
            while (true) {
                boolean changed = wake.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                wake.drainPermits();
                deciders.check();
                if (mirror.isReachable() && (refreshUnstoredAlerts() || changed)) {
                    workers.reconcile(StoredAlertConfig.receivers(mirror));
                    for (String name : removedReceivers()) {
                        log.forget(name);
                    }
                    workers.wake();
                    testAlerts.sendPending();
                }
            }
        } catch (InterruptedException e) {
            workers.close();
        }
    }

    /** Reads the alerts that are not stored in etcd, and returns whether they have changed. */
    private boolean refreshUnstoredAlerts() {
        if (!keysChanged.getAndSet(false)) {
            return false;
        }
        Map<String, FiringAlert> before = unstored;
        unstored = unstoredAlerts.get();
        return !before.equals(unstored);
    }

    private Map<String, FiringAlert> firingAlerts(Map<String, FiringAlert> delivered) {
        Map<String, FiringAlert> alerts =
                new TreeMap<>(StoredAlertConfig.alerts(mirror, delivered));
        alerts.putAll(unstored);
        return alerts;
    }

    /** Returns the receivers that were removed but still have delivery records in etcd. */
    private Set<String> removedReceivers() {
        Set<String> names = new TreeSet<>();
        for (String prefix :
                List.of(ReceiverKeys.sentAlertsPrefix(), ReceiverKeys.deliveriesPrefix())) {
            mirror.entriesWithPrefix(prefix)
                    .forEach(e -> names.add(e.path().substring(prefix.length()).split("/", 2)[0]));
        }
        names.removeIf(
                name -> !mirror.entriesWithPrefix(ReceiverKeys.declared(name).path()).isEmpty());
        return names;
    }
}
