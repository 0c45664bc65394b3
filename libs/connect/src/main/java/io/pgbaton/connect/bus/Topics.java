package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.events.Topic;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jboss.logging.Logger;

/**
 * Creates the missing Kafka topics, each with one partition and the broker's default replication
 * factor, and sets the retention of topics that the broker created automatically. Thread-safe.
 */
public final class Topics {

    private static final Logger LOG = Logger.getLogger(Topics.class);

    private final Brokers brokers;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    public Topics(Brokers brokers) {
        this.brokers = brokers;
    }

    /** The result of checking the topics. */
    public sealed interface State {

        /** Kafka did not respond, or rejected the login. */
        record Unreachable(String reason) implements State {}

        /**
         * Kafka has responded for every topic.
         *
         * @param refused the topics that cannot be used, each with the reason; all others exist
         */
        record Checked(Map<Topic, String> refused) implements State {}
    }

    /**
     * Creates missing topics and sets missing retention settings. Each request has a timeout of a
     * few seconds.
     */
    public State ensure() {
        try (TopicCheck check = new TopicCheck(brokers, this)) {
            return check.run();
        }
    }

    State ensure(Admin admin) {
        var described =
                admin.describeTopics(Arrays.stream(Topic.values()).map(Topic::kafkaName).toList())
                        .topicNameValues();
        Map<Topic, String> refused = new EnumMap<>(Topic.class);
        Set<Topic> existing = EnumSet.noneOf(Topic.class);
        for (Topic topic : Topic.values()) {
            try {
                if (exists(Objects.requireNonNull(described.get(topic.kafkaName())))) {
                    existing.add(topic);
                } else {
                    create(admin, topic);
                }
            } catch (ApiException e) {
                refused.put(topic, rejectionReason(e));
            }
        }
        var configs =
                admin.describeConfigs(existing.stream().map(Topics::resource).toList()).values();
        for (Topic topic : existing) {
            configure(admin, topic, Objects.requireNonNull(configs.get(resource(topic))));
        }
        return new State.Checked(refused);
    }

    private static boolean exists(KafkaFuture<?> description) {
        try {
            get(description);
            return true;
        } catch (UnknownTopicOrPartitionException e) {
            return false;
        }
    }

    /**
     * Returns the reason why Kafka rejected a topic. Rethrows the exception if the connection or
     * the login failed, which is not specific to one topic.
     */
    private static String rejectionReason(ApiException e) {
        if (e instanceof RetriableException || e instanceof AuthenticationException) {
            throw e;
        }
        return e instanceof TopicAuthorizationException
                ? "not authorized to describe or create the topic"
                : KafkaFailures.of(e);
    }

    private void create(Admin admin, Topic topic) {
        try {
            apply(
                    topic,
                    settings -> {
                        NewTopic declared =
                                new NewTopic(topic.kafkaName(), Optional.of(1), Optional.empty())
                                        .configs(settings);
                        get(admin.createTopics(List.of(declared)).all());
                    });
        } catch (TopicExistsException e) {
            LOG.debugf(
                    "another service has already created the Kafka topic topic=%s",
                    topic.kafkaName());
        }
    }

    /**
     * Sets the retention of an existing topic if necessary. A failure is only logged, because the
     * topic still accepts events.
     */
    private void configure(Admin admin, Topic topic, KafkaFuture<Config> current) {
        try {
            if (TopicRetention.needsSetting(topic, get(current))) {
                apply(topic, settings -> alter(admin, topic, settings));
                LOG.infof(
                        "replaced the broker's default retention of a Kafka topic topic=%s",
                        topic.kafkaName());
            }
        } catch (ApiException e) {
            warnOnce("cannot check or set the retention of a Kafka topic", topic, e);
        }
    }

    private static void alter(Admin admin, Topic topic, Map<String, String> settings) {
        List<AlterConfigOp> changes =
                settings.entrySet().stream()
                        .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                        .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                        .toList();
        get(admin.incrementalAlterConfigs(Map.of(resource(topic), changes)).all());
    }

    /**
     * Runs a request with the topic's settings, and retries without {@code segment.ms} if Kafka
     * rejects them. Hosted Kafka services enforce a minimum for that setting.
     */
    void apply(Topic topic, Consumer<Map<String, String>> request) {
        Map<String, String> settings = new HashMap<>(TopicRetention.settings(topic));
        try {
            request.accept(Map.copyOf(settings));
        } catch (PolicyViolationException | InvalidConfigurationException e) {
            settings.remove(TopicConfig.SEGMENT_MS_CONFIG);
            request.accept(settings);
            warnOnce(
                    "Kafka rejected segment.ms, so expired events will be deleted later than usual",
                    topic,
                    e);
        }
    }

    private void warnOnce(String message, Topic topic, KafkaException cause) {
        if (warned.add(message + topic)) {
            LOG.warnf("%s topic=%s reason=%s", message, topic.kafkaName(), KafkaFailures.of(cause));
        }
    }

    private static ConfigResource resource(Topic topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.kafkaName());
    }

    /**
     * Waits for a result without a timeout, because the Kafka client completes each future within
     * its {@code default.api.timeout.ms}.
     */
    private static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException k ? k : new KafkaException(e.getCause());
        }
    }
}
