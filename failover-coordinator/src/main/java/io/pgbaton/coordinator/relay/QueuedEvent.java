package io.pgbaton.coordinator.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.EventType;
import io.pgbaton.events.MalformedEvent;
import io.pgbaton.events.Topic;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;

/**
 * An entry of an {@link EventQueue}. A cluster's pods have written it, so only the prefix of its
 * key is trusted.
 */
record QueuedEvent(Store.RawEntry entry) {

    private static final int MAX_LENGTH = 64 * 1024;

    String cluster() {
        return entry.path().substring(EventQueue.ROOT.length()).split("/", 2)[0];
    }

    /**
     * Returns an ID that is the same for all coordinators, and that a pod cannot give the value of
     * another event's.
     */
    String id() {
        return UUID.nameUUIDFromBytes(entry.path().getBytes(UTF_8)).toString();
    }

    /**
     * Returns the event, with a time that is not after {@code now}.
     *
     * @throws MalformedEvent if the value is invalid, or an event that its writer may not publish
     */
    Envelope read(Instant now) {
        EventQueue queue =
                Arrays.stream(EventQueue.values())
                        .filter(one -> entry.path().startsWith(one.prefix(cluster())))
                        .findAny()
                        .orElseThrow(() -> new MalformedEvent("the queue is unknown"));
        JsonNode value = value();
        Envelope event =
                EventCodec.decode(
                                Map.of(
                                        "ce_id", id(),
                                        "ce_source",
                                                "/pgbaton/" + queue.service() + "/" + cluster(),
                                        "ce_type", value.path("type").asText(),
                                        "ce_time", value.path("time").asText()),
                                value.path("data").toString().getBytes(UTF_8))
                        .orElseThrow(() -> new MalformedEvent("its type is unknown"));
        if (!event.data().cluster().equals(cluster()) || !isAllowed(queue, event.data())) {
            throw new MalformedEvent("its writer may not publish it");
        }
        return event.time().isAfter(now)
                ? new Envelope(event.id(), event.source(), now, event.data())
                : event;
    }

    private JsonNode value() {
        if (entry.json().length() > MAX_LENGTH) {
            throw new MalformedEvent("it is too large");
        }
        try {
            return EventCodec.json().readTree(entry.json());
        } catch (JsonProcessingException e) {
            throw new MalformedEvent("it is not JSON");
        }
    }

    private static boolean isAllowed(EventQueue queue, Event event) {
        Topic topic = EventType.of(event).topic();
        return switch (queue) {
            case POOLS -> topic == Topic.POOLS;
            case BACKUPS -> topic == Topic.BACKUPS || isSchedulersAlert(event);
        };
    }

    private static boolean isSchedulersAlert(Event event) {
        String alert =
                switch (event) {
                    case AlertOpened opened -> opened.alert();
                    case AlertResolved resolved -> resolved.alert();
                    default -> "";
                };
        return EventQueue.SCHEDULER_ALERTS.contains(alert)
                && event.subject().equals(event.cluster());
    }
}
