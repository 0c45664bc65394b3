package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.MalformedEvent;
import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.jboss.logging.Logger;

/**
 * Consumes Kafka topics on its own thread, starting with the events published after it first
 * reaches a broker. It reads every partition and joins no consumer group, so each process receives
 * every event and is never delayed by a rebalance. After an outage it resumes from its last
 * offsets.
 */
public final class EventFollower implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EventFollower.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration RENEW_AFTER = Duration.ofSeconds(60);

    private final Supplier<Consumer<String, byte[]>> consumers;
    private final BiConsumer<Envelope, EventRecord.Signer> onEvent;
    private final Thread thread;
    private final PartitionPositions positions;
    private volatile boolean closed;
    private volatile long contactAt = System.nanoTime();

    /**
     * Starts consuming in the background and returns immediately.
     *
     * @param onEvent called on the follower's thread for each event, in partition order; no other
     *     event is read until it returns
     */
    public EventFollower(
            Brokers brokers, Set<Topic> topics, java.util.function.Consumer<Envelope> onEvent) {
        this(brokers, topics, (event, _) -> onEvent.accept(event));
    }

    /** Starts consuming for a caller that verifies signatures. */
    public EventFollower(
            Brokers brokers, Set<Topic> topics, BiConsumer<Envelope, EventRecord.Signer> onEvent) {
        this(topics, onEvent, () -> new KafkaConsumer<>(KafkaSettings.consumer(brokers)));
    }

    EventFollower(
            Set<Topic> topics,
            BiConsumer<Envelope, EventRecord.Signer> onEvent,
            Supplier<Consumer<String, byte[]>> consumers) {
        this.onEvent = onEvent;
        this.consumers = consumers;
        this.positions = new PartitionPositions(topics);
        this.thread = Thread.ofVirtual().name("event-follower").start(this::run);
    }

    /**
     * Returns the time since a broker last responded. This shows how current the event stream is,
     * even if the topics are idle.
     */
    public Duration sinceContact() {
        return Duration.ofNanos(System.nanoTime() - contactAt);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        boolean reported = false;
        while (!closed) {
            try {
                Consumer<String, byte[]> consumer = consumers.get();
                try {
                    positions.assign(consumer);
                    contactAt = System.nanoTime();
                    reported = false;
                    follow(consumer);
                } finally {
                    close(consumer);
                }
            } catch (KafkaException e) {
                if (!reported && !closed) {
                    reported = true;
                    LOG.warnf(
                            "cannot read events from Kafka, retrying reason=%s",
                            KafkaFailures.of(e));
                }
            } catch (RuntimeException e) {
                LOG.error("Kafka consumer failed, restarting it", e);
            }
            if (!Wait.sleep(RETRY_DELAY)) {
                return;
            }
        }
    }

    private static void close(Consumer<String, byte[]> consumer) {
        boolean interrupted = Thread.interrupted();
        try {
            consumer.close(CloseOptions.timeout(RETRY_DELAY));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void follow(Consumer<String, byte[]> consumer) {
        boolean silent = false;
        Fetches fetches = new Fetches(consumer);
        while (!closed) {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
                positions.advancePast(record);
                read(record);
            }
            if (fetches.respondedSinceLastCall()) {
                contactAt = System.nanoTime();
            }
            positions.update(consumer);
            boolean nowSilent = sinceContact().compareTo(Duration.ofSeconds(3)) > 0;
            if (nowSilent != silent) {
                silent = nowSilent;
                LOG.warn(silent ? "Kafka is not responding" : "Kafka is responding again");
            }
            if (sinceContact().compareTo(RENEW_AFTER) > 0) {
                return;
            }
        }
    }

    private void read(ConsumerRecord<String, byte[]> record) {
        contactAt = System.nanoTime();
        try {
            EventRecord.decode(record)
                    .ifPresent(event -> onEvent.accept(event, EventRecord.signer(record, event)));
        } catch (MalformedEvent e) {
            LOG.warnf(
                    "skipping a Kafka record that is not a valid event topic=%s partition=%d offset=%d reason=%s",
                    record.topic(), record.partition(), record.offset(), e.getMessage());
        } catch (RuntimeException e) {
            LOG.errorf(
                    e,
                    "event handler failed topic=%s partition=%d offset=%d",
                    record.topic(),
                    record.partition(),
                    record.offset());
        }
    }
}
