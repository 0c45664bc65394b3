package io.pgbaton.coordinator.recovery;

import io.pgbaton.events.Event;
import java.util.Optional;

/** Receives the events that a decider publishes. Never blocks or throws. */
@FunctionalInterface
public interface EventSink {
    void publish(Event event);

    /**
     * Reports that an alert's condition is absent, which resolves the alert even if an earlier
     * decider raised it. May be called any number of times.
     */
    default void clearAlert(String subject, String alert) {}

    /**
     * Returns why events are not reaching Kafka, with the remedy, or empty if there is no problem.
     */
    default Optional<String> deliveryError() {
        return Optional.empty();
    }
}
