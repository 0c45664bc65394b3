package io.pgbaton.coordinator.relay;

import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.OperationRecorded;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.audit.AuditKeys.Queued;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Processes the queue of new audit entries: stores the result of each operation, publishes the
 * entry as an event, and applies the retention. An entry stays in the queue until Kafka has
 * acknowledged its event, so another coordinator repeats the work if this one stops.
 */
public final class AuditRelay implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(AuditRelay.class);

    /**
     * The same for all coordinators, so that a repeated event is recognized by its source and ID.
     */
    private static final String SOURCE = "/pgbaton/failover-coordinator/audit";

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(30);

    private final Store store;
    private final Predicate<String> responsible;
    private final Deliveries deliveries;
    private final InstantSource clock;
    private final EtcdCache queue;
    private final Thread thread = Thread.ofVirtual().name("audit-relay").unstarted(this::run);

    /**
     * Creates the relay without starting it.
     *
     * @param responsible tests whether this coordinator processes the log with the given name
     * @param publisherIdle tests whether the publisher has no events left to send
     */
    public AuditRelay(
            Store store,
            Predicate<String> responsible,
            Consumer<Envelope> publisher,
            BooleanSupplier publisherIdle,
            InstantSource clock) {
        this.store = store;
        this.responsible = responsible;
        this.deliveries = new Deliveries(publisher, publisherIdle, clock);
        this.clock = clock;
        this.queue = new EtcdCache(store, AuditKeys.QUEUE, _ -> {});
    }

    public void start() {
        queue.startSyncing(RELIST_INTERVAL);
        thread.start();
    }

    /** Records that Kafka has acknowledged an event. Does not block. */
    public void acknowledge(Envelope event) {
        deliveries.acknowledge(event);
    }

    private void run() {
        Wait.repeat(INTERVAL, () -> process(queue.entriesUnder(AuditKeys.QUEUE)));
    }

    /** Processes the given keys of the queue once, in the order of their creation. */
    void process(List<Store.RawEntry> keys) {
        deliveries.forgetDropped();
        Set<String> queued = new HashSet<>();
        Set<String> grown = new TreeSet<>();
        try {
            for (Store.RawEntry key :
                    keys.stream()
                            .sorted(Comparator.comparingLong(Store.RawEntry::createRevision))
                            .toList()) {
                try {
                    Queued entry = store.read(key, Queued.class).value();
                    // A cluster's pods may write its part of the queue, so the value is not
                    // trusted.
                    if (!key.path().equals(AuditKeys.QUEUE + entry.cluster() + "/" + entry.id())) {
                        throw new IllegalArgumentException("the value does not match its key");
                    }
                    queued.add(entry.id());
                    if (responsible.test(entry.cluster()) && advance(entry)) {
                        grown.add(entry.cluster());
                    }
                } catch (IllegalArgumentException e) {
                    LOG.debugf("skipping an unreadable audit entry key=%s", key.path());
                }
            }
            deliveries.retain(queued);
            grown.forEach(cluster -> new AuditLog(store, cluster).trim());
        } catch (StoreUnavailable e) {
            LOG.debugf("audit entries are delayed cause=%s", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("cannot process the audit log", e);
        }
    }

    /**
     * Takes the next step for one entry, and returns whether its operation was found to have ended.
     */
    private boolean advance(Queued entry) {
        AuditLog log = new AuditLog(store, entry.cluster());
        Deliveries.State state = deliveries.of(entry.id());
        if (state != Deliveries.State.UNSENT) {
            if (state == Deliveries.State.ACKNOWLEDGED) {
                log.dequeue(entry.id());
            }
            return false;
        }
        OperationRecord operation = log.storeResult(entry.id()).orElse(null);
        if (operation != null && !operation.hasEnded()) {
            return false;
        }
        if (operation == null || operation.dryRun()) {
            log.dequeue(entry.id());
        } else {
            deliveries.send(
                    new Envelope(
                            entry.id(),
                            SOURCE,
                            clock.instant(),
                            event(entry.cluster(), operation)));
        }
        return true;
    }

    private static OperationRecorded event(String cluster, OperationRecord operation) {
        return new OperationRecorded(
                cluster,
                operation.id(),
                operation.type(),
                operation.author(),
                operation.authentication(),
                operation.reason(),
                operation.summary(),
                operation.result().name(),
                operation.detail(),
                operation.time());
    }

    @Override
    public void close() {
        thread.interrupt();
        queue.close();
    }
}
