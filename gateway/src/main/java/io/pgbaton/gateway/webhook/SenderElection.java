package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.store.Fence;
import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.gateway.store.Mirror;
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
    private final Mirror mirror;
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
            Store store, Mirror mirror, Post post, InstantSource clock, String id, String address) {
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
    public void onElected(Fence fence, Lease lease) {
        StoredDeliveryLog log = new StoredDeliveryLog(store, fence, lease);
        DeciderWatch deciders = new DeciderWatch(store, mirror, fence, clock);
        SampleSender samples = new SampleSender(store, mirror, fence, post, clock);
        changed();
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
    public void changed() {
        wake.release();
    }

    @Override
    public void close() {
        election.close();
    }

    private void serve(StoredDeliveryLog log, DeciderWatch deciders, SampleSender samples) {
        Workers workers =
                new Workers(
                        receiver ->
                                new ReceiverWorker(
                                        receiver, () -> Told.alerts(mirror), post, log, clock));
        try (deciders) {
            while (true) {
                boolean changed = wake.tryAcquire(LOOK.toMillis(), TimeUnit.MILLISECONDS);
                wake.drainPermits();
                deciders.look();
                if (changed && mirror.answers()) {
                    workers.serve(Told.receivers(mirror));
                    for (String name : gone()) {
                        log.forget(name);
                    }
                    workers.wake();
                    samples.look();
                }
            }
        } catch (InterruptedException e) {
            workers.close();
        }
    }

    /** Returns the receivers that were removed but still have delivery records in etcd. */
    private Set<String> gone() {
        Set<String> names = new TreeSet<>();
        for (String prefix : List.of(ReceiverKeys.toldPrefix(), ReceiverKeys.deliveriesPrefix())) {
            mirror.below(prefix)
                    .forEach(e -> names.add(e.path().substring(prefix.length()).split("/", 2)[0]));
        }
        names.removeIf(name -> !mirror.below(ReceiverKeys.declared(name).path()).isEmpty());
        return names;
    }
}
