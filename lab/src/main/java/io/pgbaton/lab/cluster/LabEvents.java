package io.pgbaton.lab.cluster;

import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.MalformedEvent;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Consumes new events from pgbaton's Kafka topics, and passes them to a listener on a background
 * thread.
 */
public final class LabEvents implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Thread thread;

    private LabEvents(KafkaConsumer<byte[], byte[]> consumer, Consumer<Envelope> listener) {
        this.consumer = consumer;
        this.thread = Thread.ofPlatform().daemon().name("event-feed").start(() -> poll(listener));
    }

    /**
     * Starts consuming at the end of the given topics. Every event published after this call
     * returns is delivered.
     */
    public static LabEvents follow(Lab lab, Set<Topic> topics, Consumer<Envelope> listener) {
        Map<String, Object> settings = new HashMap<>(lab.clientAccess().kafka());
        settings.putAll(
                Map.of(
                        "bootstrap.servers", lab.kafkaBootstrap(),
                        "allow.auto.create.topics", "true",
                        "fetch.max.wait.ms", "100",
                        "reconnect.backoff.max.ms", "200",
                        "metadata.max.age.ms", "5000"));
        KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<TopicPartition> partitions =
                topics.stream().map(topic -> new TopicPartition(topic.kafkaName(), 0)).toList();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
        return new LabEvents(consumer, listener);
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll(Consumer<Envelope> listener) {
        try (consumer) {
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    deliver(record, listener);
                }
            }
        } catch (WakeupException e) {
            // The consumer was closed.
        }
    }

    private static void deliver(
            ConsumerRecord<byte[], byte[]> record, Consumer<Envelope> listener) {
        try {
            EventRecord.decode(record).ifPresent(listener);
        } catch (MalformedEvent e) {
            System.err.println("pgbaton: skipped a malformed event: " + e.getMessage());
        }
    }
}
