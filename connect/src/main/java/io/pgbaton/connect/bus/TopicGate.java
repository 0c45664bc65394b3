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
 * Knows to which topics a producer may send. A producer that so much as asks for a missing topic
 * makes most brokers create it, with their default retention. Used by the publisher's thread only.
 */
final class TopicGate {

    private static final Logger LOG = Logger.getLogger(TopicGate.class);

    /** Between two checks, while a topic is refused or sending fails. */
    static final Duration RECHECK = Duration.ofSeconds(10);

    private final Supplier<Topics.State> topics;
    private final Outbox outbox;
    private final LongSupplier nanos;

    /** Null until Kafka has answered for the first time. */
    private @Nullable Map<Topic, String> refused;

    private long checkedAt;

    /**
     * @param topics creates the missing ones
     * @param outbox holds back the events of refused topics
     * @param nanos a monotonic clock
     */
    TopicGate(Supplier<Topics.State> topics, Outbox outbox, LongSupplier nanos) {
        this.topics = topics;
        this.outbox = outbox;
        this.nanos = nanos;
    }

    /**
     * Checks the topics if that is due; may block for some seconds.
     *
     * @param failing whether sending fails, perhaps because a topic was deleted
     * @return why nothing may be sent yet; empty once Kafka has answered
     */
    Optional<String> check(boolean failing) {
        if (refused != null
                && ((refused.isEmpty() && !failing)
                        || nanos.getAsLong() - checkedAt < RECHECK.toNanos())) {
            return Optional.empty();
        }
        Topics.State state = topics.get();
        checkedAt = nanos.getAsLong();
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

    /** The topics that are known to exist. */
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
                        "Kafka refuses a topic, so its events are held back; create it or grant the ACLs of docs/kafka.md topic=%s reason=%s",
                        topic.kafkaName(), now.get(topic));
            } else if (before.containsKey(topic) && !now.containsKey(topic)) {
                LOG.infof("a refused topic is available now topic=%s", topic.kafkaName());
            }
        }
        refused = now;
        outbox.holdBack(now.keySet());
    }
}
