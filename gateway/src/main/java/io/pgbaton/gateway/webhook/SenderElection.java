package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.gateway.store.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in the election of the gateway that sends alerts, and notifies all declared receivers
 * while this gateway is elected.
 */
public final class SenderElection implements LeaderElection.Listener, AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(6);

    /** The interval between checks while nothing changes. */
    private static final Duration LOOK = Duration.ofSeconds(2);

    private final Store store;
    private final EtcdMirror mirror;
    private final Post post;
    private final InstantSource clock;
    private final LeaderElection election;
    private final Semaphore wake = new Semaphore(0);
    private volatile @Nullable Thread term;

    /**
     * @param id this gateway's name
     * @param address this gateway's {@code host:port}
     */
    public SenderElection(
            Store store,
            EtcdMirror mirror,
            Post post,
            InstantSource clock,
            String id,
            String address) {
        this.store = store;
        this.mirror = mirror;
        this.post = post;
        this.clock = clock;
        this.election = new LeaderElection(store, ReceiverKeys.sender(), id, address, TTL, this);
    }

    /** Joins the election. Does not block. */
    public void start() {
        election.start();
    }

    @Override
    public void onElected(LeaderGuard fence, Lease lease) {
        StoredDeliveryLog log = new StoredDeliveryLog(store, fence, lease);
        DeciderWatch deciders = new DeciderWatch(store, mirror, fence, clock);
        TestAlertSender samples = new TestAlertSender(store, mirror, fence, post, clock);
        signalChange();
        term = Thread.ofVirtual().name("alert-sender").start(() -> serve(log, deciders, samples));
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

    private void serve(StoredDeliveryLog log, DeciderWatch deciders, TestAlertSender samples) {
        Workers workers =
                new Workers(
                        receiver ->
                                new ReceiverWorker(
                                        receiver,
                                        () -> StoredAlertConfig.alerts(mirror),
                                        post,
                                        log,
                                        clock));
        try (deciders) {
            while (true) {
                boolean changed = wake.tryAcquire(LOOK.toMillis(), TimeUnit.MILLISECONDS);
                wake.drainPermits();
                deciders.check();
                if (changed && mirror.isReachable()) {
                    workers.reconcile(StoredAlertConfig.receivers(mirror));
                    for (String name : removedReceivers()) {
                        log.forget(name);
                    }
                    workers.wake();
                    samples.sendPending();
                }
            }
        } catch (InterruptedException e) {
            workers.close();
        }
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
