package io.pgbaton.connect.bus;

import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Tracks the partitions that an {@link EventFollower} reads and the next offset in each, also when
 * its Kafka consumer is replaced. Used only by the follower's thread.
 */
final class PartitionPositions {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final Set<Topic> topics;
    private final Map<TopicPartition, Long> next = new HashMap<>();
    private long checkedAt;

    PartitionPositions(Set<Topic> topics) {
        this.topics = Set.copyOf(topics);
    }

    /**
     * Assigns all partitions to a consumer, at the offsets that the previous consumer reached. The
     * first consumer starts at the end of each partition. A partition that appears later is read
     * from its beginning.
     *
     * @throws UnknownTopicOrPartitionException if a topic does not exist yet
     * @throws org.apache.kafka.common.errors.TimeoutException if no broker responds
     */
    void assign(Consumer<?, ?> consumer) {
        Set<TopicPartition> partitions = find(consumer);
        Set<TopicPartition> unknown = new HashSet<>(partitions);
        unknown.removeAll(next.keySet());
        boolean first = next.isEmpty();
        next.putAll(first ? consumer.endOffsets(unknown) : consumer.beginningOffsets(unknown));
        consumer.assign(partitions);
        partitions.forEach(p -> consumer.seek(p, next.getOrDefault(p, 0L)));
        checkedAt = System.nanoTime();
    }

    /** Advances the partition's offset past a record that has been read. */
    void advancePast(ConsumerRecord<?, ?> record) {
        next.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
    }

    /** Checks for new partitions, at most every ten seconds, and assigns them to the consumer. */
    void update(Consumer<?, ?> consumer) {
        if (System.nanoTime() - checkedAt > POLL_INTERVAL.toNanos()) {
            checkedAt = System.nanoTime();
            if (!find(consumer).equals(consumer.assignment())) {
                assign(consumer);
            }
        }
    }

    private Set<TopicPartition> find(Consumer<?, ?> consumer) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (Topic topic : topics) {
            List<PartitionInfo> found = consumer.partitionsFor(topic.kafkaName());
            if (found.isEmpty()) {
                throw new UnknownTopicOrPartitionException(topic.kafkaName() + " does not exist");
            }
            found.forEach(p -> partitions.add(new TopicPartition(p.topic(), p.partition())));
        }
        return partitions;
    }
}
