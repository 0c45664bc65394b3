package io.pgbaton.cli.events;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.connect.bus.KafkaFailures;
import io.pgbaton.connect.bus.KafkaSettings;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.MalformedEvent;
import io.pgbaton.events.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads the events in Kafka from a given time to the present, sorted by time across all topics, and
 * then optionally follows new ones. The services' consumer cannot be reused: it starts at the
 * beginning or end of a topic, and never stops.
 */
public final class KafkaFeed implements EventFeed {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final int REQUEST_MILLIS = 5_000;

    private static final Map<String, Object> FIXED_SETTINGS =
            Map.of(
                    ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
                    StringDeserializer.class,
                    ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
                    ByteArrayDeserializer.class,
                    ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                    false,
                    ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                    false,
                    ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                    "earliest",
                    ConsumerConfig.ENABLE_METRICS_PUSH_CONFIG,
                    false);

    private final Brokers brokers;

    public KafkaFeed(Brokers brokers) {
        this.brokers = brokers;
    }

    @Override
    public void read(Set<Topic> topics, Instant since, boolean follow, Consumer<Envelope> sink) {
        try (KafkaConsumer<String, byte[]> consumer = new KafkaConsumer<>(settings())) {
            Set<TopicPartition> partitions = partitions(consumer, topics);
            seek(consumer, partitions, since);
            history(consumer, partitions, since).forEach(sink);
            if (!follow) {
                return;
            }
            while (true) {
                follow(consumer, partitions, sink);
                partitions = refreshPartitions(consumer, topics, partitions);
            }
        } catch (OutOfMemoryError e) {
            // A plaintext Kafka client misreads the first bytes of TLS as a response length
            // (KAFKA-4493).
            throw new CommandException(
                    "Kafka at "
                            + brokers
                            + " uses TLS; specify a properties file with the TLS settings in --kafka-config",
                    e);
        } catch (KafkaException e) {
            throw new CommandException(
                    e instanceof TimeoutException
                            ? "Kafka is unreachable at "
                                    + brokers
                                    + "; start it or correct --kafka (pgbaton status does not need it)"
                            : "Kafka at "
                                    + brokers
                                    + " cannot be read: "
                                    + KafkaFailures.of(e)
                                    + "; correct --kafka or --kafka-config",
                    e);
        }
    }

    /**
     * Refreshes the set of partitions. Keeps the old set on a timeout, so that {@code --follow}
     * survives a Kafka outage.
     */
    private static Set<TopicPartition> refreshPartitions(
            KafkaConsumer<String, byte[]> consumer,
            Set<Topic> topics,
            Set<TopicPartition> partitions) {
        try {
            Set<TopicPartition> found = partitions(consumer, topics);
            if (!found.equals(partitions)) {
                resume(consumer, found);
            }
            return found;
        } catch (TimeoutException e) {
            return partitions;
        }
    }

    /** Returns all events from {@code since} until now, sorted by time. */
    private static List<Envelope> history(
            KafkaConsumer<String, byte[]> consumer, Set<TopicPartition> partitions, Instant since) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        List<Envelope> found = new ArrayList<>();
        while (ends.entrySet().stream()
                .anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
                decode(record, found::add);
            }
        }
        found.removeIf(e -> e.time().isBefore(since));
        found.sort(Comparator.comparing(Envelope::time));
        return found;
    }

    private static void follow(
            KafkaConsumer<String, byte[]> consumer,
            Set<TopicPartition> partitions,
            Consumer<Envelope> sink) {
        long began = System.nanoTime();
        while (System.nanoTime() - began < POLL_INTERVAL.toNanos()) {
            if (partitions.isEmpty()) {
                sleep();
                continue;
            }
            List<Envelope> batch = new ArrayList<>();
            consumer.poll(POLL).forEach(record -> decode(record, batch::add));
            batch.sort(Comparator.comparing(Envelope::time));
            batch.forEach(sink);
        }
    }

    private static Set<TopicPartition> partitions(
            KafkaConsumer<String, byte[]> consumer, Set<Topic> topics) {
        Set<TopicPartition> partitions =
                new TreeSet<>(
                        Comparator.comparing(TopicPartition::topic)
                                .thenComparing(TopicPartition::partition));
        for (Topic topic : topics) {
            consumer.partitionsFor(topic.kafkaName())
                    .forEach(p -> partitions.add(new TopicPartition(p.topic(), p.partition())));
        }
        return partitions;
    }

    private static void seek(
            KafkaConsumer<String, byte[]> consumer, Set<TopicPartition> partitions, Instant since) {
        consumer.assign(partitions);
        Map<TopicPartition, Long> times = new HashMap<>();
        partitions.forEach(p -> times.put(p, since.toEpochMilli()));
        Map<TopicPartition, OffsetAndTimestamp> offsets = consumer.offsetsForTimes(times);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        for (TopicPartition partition : partitions) {
            OffsetAndTimestamp offset = offsets.get(partition);
            consumer.seek(
                    partition, offset == null ? ends.getOrDefault(partition, 0L) : offset.offset());
        }
    }

    /**
     * Assigns the partitions. New ones are read from their beginning, and the others from their
     * current position.
     */
    private static void resume(KafkaConsumer<String, byte[]> consumer, Set<TopicPartition> found) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        consumer.assignment().forEach(p -> positions.put(p, consumer.position(p)));
        consumer.assign(found);
        found.forEach(p -> consumer.seek(p, positions.getOrDefault(p, 0L)));
    }

    private static void decode(ConsumerRecord<String, byte[]> record, Consumer<Envelope> sink) {
        try {
            EventRecord.decode(record).ifPresent(sink);
        } catch (MalformedEvent e) {
            System.getLogger(KafkaFeed.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "skipping malformed event: " + e.getMessage());
        }
    }

    private Map<String, Object> settings() {
        KafkaSettings.cacheHostNames(brokers);
        Map<String, Object> settings = new HashMap<>(brokers.settings());
        settings.keySet().removeIf(name -> name.startsWith("group."));
        settings.putAll(FIXED_SETTINGS);
        int request = Math.max(REQUEST_MILLIS, KafkaSettings.requestMillis(brokers));
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, request);
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, request * 8 / 5);
        settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, brokers.bootstrap());
        return settings;
    }

    private static void sleep() {
        if (!Wait.sleep(POLL)) {
            throw new CommandException("interrupted");
        }
    }
}
