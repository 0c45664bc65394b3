package io.pgbaton.coordinator.relay;

import io.pgbaton.events.Envelope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Tracks which of a relay's events Kafka has acknowledged. Only {@link #acknowledge} may be called
 * by another thread.
 */
final class Deliveries {

    /**
     * How often the events that the publisher has dropped, for example for lack of an ACL, are
     * repeated.
     */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

    enum State {
        UNSENT,
        SENT,
        ACKNOWLEDGED
    }

    private final Consumer<Envelope> publisher;
    private final BooleanSupplier publisherIdle;
    private final InstantSource clock;
    private final Map<String, State> states = new ConcurrentHashMap<>();
    private Instant lastSent = Instant.MIN;

    /**
     * @param publisherIdle tests whether the publisher has no events left to send
     */
    Deliveries(Consumer<Envelope> publisher, BooleanSupplier publisherIdle, InstantSource clock) {
        this.publisher = publisher;
        this.publisherIdle = publisherIdle;
        this.clock = clock;
    }

    State of(String id) {
        return states.getOrDefault(id, State.UNSENT);
    }

    void send(Envelope event) {
        states.put(event.id(), State.SENT);
        lastSent = clock.instant();
        publisher.accept(event);
    }

    void acknowledge(Envelope event) {
        states.replace(event.id(), State.ACKNOWLEDGED);
    }

    /** Marks the events that the publisher must have dropped as unsent. */
    void forgetDropped() {
        if (clock.instant().isAfter(lastSent.plus(REPEAT_INTERVAL))
                && publisherIdle.getAsBoolean()) {
            states.values().removeIf(State.SENT::equals);
        }
    }

    /** Forgets the events that are no longer queued. */
    void retain(Set<String> ids) {
        states.keySet().retainAll(ids);
    }
}
