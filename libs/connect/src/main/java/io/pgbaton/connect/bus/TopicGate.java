package io.pgbaton.connect.bus;

import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the topics to which the producer may send. Most brokers create a missing topic, with their
 * default retention, as soon as a producer requests its metadata. Used only by the publisher's
 * thread.
 */
final class TopicGate {

    private static final Logger LOG = Logger.getLogger(TopicGate.class);

    /** The interval between topic checks while Kafka rejects a topic or sending fails. */
    static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final Supplier<Topics.State> topics;
    private final Outbox outbox;
    private final LongSupplier nanoTime;

    /** The topics that Kafka rejects, each with the reason; null until Kafka first responds. */
    private @Nullable Map<Topic, String> refused;

    private long checkedAt;

    /**
     * Creates a gate that allows no topic until the first successful check.
     *
     * @param topics creates the missing topics and returns the state of all topics
     * @param outbox the queue that holds back the events of rejected topics
     * @param nanoTime a monotonic clock
     */
    TopicGate(Supplier<Topics.State> topics, Outbox outbox, LongSupplier nanoTime) {
        this.topics = topics;
        this.outbox = outbox;
        this.nanoTime = nanoTime;
    }

    /**
     * Checks the topics if a check is due. May block for several seconds.
     *
     * @param failing whether sending currently fails, possibly because a topic was deleted
     * @return the reason why nothing may be sent yet, or empty once Kafka has responded
     */
    Optional<String> check(boolean failing) {
        if (refused != null
                && ((refused.isEmpty() && !failing)
                        || nanoTime.getAsLong() - checkedAt < RECHECK_INTERVAL.toNanos())) {
            return Optional.empty();
        }
        Topics.State state = topics.get();
        checkedAt = nanoTime.getAsLong();
        switch (state) {
            case Topics.State.Checked(Map<Topic, String> now) -> update(now);
            case Topics.State.Unreachable(String reason) -> {
                if (refused == null) {
                    return Optional.of(reason);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the topics that are known to exist. */
    List<Topic> usable() {
        Map<Topic, String> known = refused;
        return Arrays.stream(Topic.values())
                .filter(topic -> known != null && !known.containsKey(topic))
                .toList();
    }

    private void update(Map<Topic, String> now) {
        Map<Topic, String> before = refused == null ? Map.of() : refused;
        for (Topic topic : Topic.values()) {
            if (now.containsKey(topic) && !before.containsKey(topic)) {
                LOG.warnf(
                        "Kafka rejected a topic, so its events are buffered; create the topic or grant the ACLs listed in docs/install/kafka.md topic=%s reason=%s",
                        topic.kafkaName(), now.get(topic));
            } else if (before.containsKey(topic) && !now.containsKey(topic)) {
                LOG.infof(
                        "a previously rejected Kafka topic is now available topic=%s",
                        topic.kafkaName());
            }
        }
        refused = now;
        outbox.holdBack(now.keySet());
    }
}
