package io.pgbaton.coordinator.recovery;

import io.pgbaton.events.Event;
import java.util.Optional;

/** Takes the events that a decider publishes; never blocks, never fails. */
@FunctionalInterface
public interface EventSink {
    void publish(Event event);

    /**
     * An alert does not stand: ends it where an earlier decider had opened it. Said as often as one
     * likes.
     */
    default void clearAlert(String subject, String alert) {}

    /** Why events do not reach Kafka although they should, and what to do; empty if they do. */
    default Optional<String> trouble() {
        return Optional.empty();
    }
}
