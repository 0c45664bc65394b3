package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.TopicCheck;
import io.pgbaton.connect.bus.Topics;
import io.pgbaton.coordinator.recovery.EventSink;
import io.pgbaton.events.Event;
import io.pgbaton.events.Topic;
import io.pgbaton.operations.alerts.AlertClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Publishes a decider's events to Kafka, and detects Kafka outages. The sink checks Kafka
 * periodically, because a healthy cluster may publish nothing for days.
 */
public final class KafkaSink implements EventSink, AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final EventPublisher publisher;
    private final Consumer<Event> observer;
    private final BooleanSupplier wanted;
    private final TopicCheck topics;
    private final Thread thread;
    private final boolean named;
    private volatile Optional<String> problem = Optional.empty();

    /**
     * Creates the sink and starts the periodic check of Kafka.
     *
     * @param observer also receives each event; must not block
     * @param named whether Kafka's address is configured explicitly; if not, Kafka is checked only
     *     after it has accepted an event
     * @param wanted whether the check is currently needed
     * @param topics the check, which this sink closes
     */
    public KafkaSink(
            EventPublisher publisher,
            Consumer<Event> observer,
            boolean named,
            BooleanSupplier wanted,
            TopicCheck topics) {
        this.publisher = publisher;
        this.observer = observer;
        this.named = named;
        this.wanted = wanted;
        this.topics = topics;
        this.thread = Thread.ofVirtual().name("kafka-watch").start(this::run);
    }

    private void run() {
        Wait.repeat(
                AlertClock.toRealTime(INTERVAL),
                () -> {
                    if (isExpected() && wanted.getAsBoolean()) {
                        problem = alertText(topics.run());
                    } else {
                        topics.close();
                    }
                });
        topics.close();
    }

    /** Returns whether this installation has a Kafka. */
    public boolean isExpected() {
        return named || publisher.published() > 0;
    }

    /**
     * Returns the alert text for Kafka's state, or empty if Kafka is healthy. The Kafka client's
     * own error may quote its login settings, so that error goes only to the log.
     */
    static Optional<String> alertText(Topics.State state) {
        return switch (state) {
            case Topics.State.Unreachable _ ->
                    Optional.of(
                            "Kafka is unreachable or rejects the login, so no events are delivered; failovers and alerts still work. Start Kafka, or check the coordinators' log and kafka.* settings");
            case Topics.State.Checked(Map<Topic, String> refused) when refused.isEmpty() ->
                    Optional.empty();
            case Topics.State.Checked(Map<Topic, String> refused) ->
                    Optional.of(
                            "Kafka refuses these topics, so their events are not delivered: %s. Create them, or grant the ACLs listed in docs/install/kafka.md"
                                    .formatted(listed(refused)));
        };
    }

    private static String listed(Map<Topic, String> refused) {
        return refused.entrySet().stream()
                .map(topic -> "%s (%s)".formatted(topic.getKey().kafkaName(), topic.getValue()))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void publish(Event event) {
        publisher.publish(event);
        observer.accept(event);
    }

    @Override
    public Optional<String> deliveryError() {
        return problem;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
