package io.pgbaton.coordinator.relay;

import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.MalformedEvent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Publishes the events of each {@link EventQueue}. An event stays in its queue until Kafka has
 * acknowledged it, so another coordinator repeats it if this one stops.
 */
public final class EventRelay implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EventRelay.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(30);

    private final Store store;
    private final Predicate<String> responsible;
    private final BooleanSupplier publisherFailing;
    private final Deliveries deliveries;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);
    private final EtcdCache queues;
    private final Thread thread = Thread.ofVirtual().name("event-relay").unstarted(this::run);

    /**
     * Creates the relay without starting it.
     *
     * @param responsible tests whether this coordinator publishes the events of a cluster
     * @param publisherIdle tests whether the publisher has no events left to send
     * @param publisherFailing tests whether Kafka is unavailable. The events then wait in etcd,
     *     where they displace none of the coordinator's own
     */
    public EventRelay(
            Store store,
            Predicate<String> responsible,
            Consumer<Envelope> publisher,
            BooleanSupplier publisherIdle,
            BooleanSupplier publisherFailing,
            InstantSource clock) {
        this.store = store;
        this.responsible = responsible;
        this.publisherFailing = publisherFailing;
        this.deliveries = new Deliveries(publisher, publisherIdle, clock);
        this.clock = clock;
        this.queues = new EtcdCache(store, EventQueue.ROOT, _ -> changed.release());
    }

    public void start() {
        queues.startSyncing(RELIST_INTERVAL);
        thread.start();
    }

    /** Records that Kafka has acknowledged an event. Does not block. */
    public void acknowledge(Envelope event) {
        deliveries.acknowledge(event);
    }

    private void run() {
        try {
            while (true) {
                changed.drainPermits();
                List<Store.RawEntry> entries = queues.entriesUnder(EventQueue.ROOT);
                process(entries);
                if (entries.isEmpty()) {
                    changed.acquire();
                } else {
                    Wait.sleepOrThrow(INTERVAL);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("event relay stopped");
        }
    }

    /**
     * Takes the next step for the oldest entries of each cluster. The limit keeps one cluster from
     * delaying the others.
     */
    void process(List<Store.RawEntry> entries) {
        List<QueuedEvent> all =
                entries.stream()
                        .sorted(Comparator.comparingLong(Store.RawEntry::createRevision))
                        .map(QueuedEvent::new)
                        .toList();
        deliveries.retain(all.stream().map(QueuedEvent::id).collect(Collectors.toSet()));
        deliveries.forgetDropped();
        try {
            all.stream()
                    .filter(event -> responsible.test(event.cluster()))
                    .collect(Collectors.groupingBy(QueuedEvent::cluster))
                    .values()
                    .forEach(
                            events -> advance(events.stream().limit(EventQueue.CAPACITY).toList()));
        } catch (StoreUnavailable e) {
            LOG.debugf("queued events are not deleted yet cause=%s", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("cannot process the queued events", e);
        }
    }

    private void advance(List<QueuedEvent> events) {
        List<Change<?>> finished = new ArrayList<>();
        boolean sending = !publisherFailing.getAsBoolean();
        for (QueuedEvent event : events) {
            Deliveries.State state = deliveries.of(event.id());
            if (state == Deliveries.State.ACKNOWLEDGED
                    || (state == Deliveries.State.UNSENT && sending && !send(event))) {
                finished.add(EventQueue.deletion(event.entry()));
            }
        }
        if (!finished.isEmpty()) {
            store.commit(null, finished);
        }
    }

    /** Returns false if the event is rejected. */
    private boolean send(QueuedEvent event) {
        try {
            deliveries.send(event.read(clock.instant()));
            return true;
        } catch (MalformedEvent e) {
            LOG.warnf(
                    "dropping a queued event cluster=%s reason=%.200s",
                    event.cluster(), String.valueOf(e.getMessage()).replaceAll("\\p{Cntrl}", " "));
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        queues.close();
    }
}
