package io.pgbaton.cluster.relay;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The events of one service in etcd. Each cluster has its own queue, so that etcd's permissions
 * determine who may have written an event.
 */
public enum EventQueue {
    POOLS("pool-configurator"),
    BACKUPS("backup-scheduler");

    /** The prefix of all queues. It is outside {@link Key#ROOT}, which gateways keep in memory. */
    public static final String ROOT = "/pgbaton/event-queue/v1/";

    /** The most events in one queue, so that a Kafka outage cannot fill etcd. */
    public static final int CAPACITY = 100;

    /** The alerts that a backup-scheduler raises. */
    public static final List<String> SCHEDULER_ALERTS =
            List.of(
                    AlertKind.ARCHIVE_BEHIND.label(),
                    AlertKind.BACKUP_FAILED.label(),
                    AlertKind.DRILL_FAILED.label(),
                    AlertKind.WAL_CHECK_FAILED.label(),
                    AlertKind.WAL_MISSING.label());

    private final String service;

    EventQueue(String service) {
        this.service = service;
    }

    /** Returns the name of the service that writes this queue. */
    public String service() {
        return service;
    }

    /** Returns the prefix of a cluster's queue. The rest of each key is the event's ID. */
    public String prefix(String cluster) {
        return ROOT + cluster + "/" + service + "/";
    }

    /**
     * Adds an event unless it is queued already, and deletes the oldest one if the queue is full.
     *
     * @return false if the queue was changed concurrently, and nothing was written
     */
    public boolean add(Store store, Envelope event) {
        String prefix = prefix(event.data().cluster());
        Key<JsonNode> key = new Key<>(prefix + event.id(), JsonNode.class);
        List<Store.RawEntry> queued = store.list(prefix).entries();
        if (queued.stream().anyMatch(entry -> entry.path().equals(key.path()))) {
            return true;
        }
        List<Change<?>> changes = new ArrayList<>(List.of(Change.create(key, value(event))));
        // Concurrent writers can exceed the capacity. The upper bound is for etcd's limit on the
        // size of a transaction.
        queued.stream()
                .sorted(Comparator.comparingLong(Store.RawEntry::createRevision))
                .limit(Math.clamp(queued.size() + 1L - CAPACITY, 0, CAPACITY))
                .map(EventQueue::deletion)
                .forEach(changes::add);
        return store.commit(null, changes).isPresent();
    }

    /** Returns the change that removes an entry from its queue. */
    public static Change<?> deletion(Store.RawEntry entry) {
        return new Change<>(new Key<>(entry.path(), JsonNode.class), entry.modRevision(), null, 0);
    }

    private static JsonNode value(Envelope event) {
        return EventCodec.json()
                .createObjectNode()
                .put("type", EventType.of(event.data()).type())
                .put("time", event.time().toString())
                .set("data", EventCodec.json().valueToTree(event.data()));
    }
}
