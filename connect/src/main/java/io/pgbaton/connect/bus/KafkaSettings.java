package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.connect.dns.HostResolver;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * How Kafka's clients are set, so that a broker's death costs a service no time (and little to the
 * events); each value was measured against a broker that was killed and came back. What is not set
 * here is as the user has it. The user's {@code request.timeout.ms} raises all timeouts in
 * proportion, for a broker that is far away or slow.
 */
public final class KafkaSettings {

    private static final int REQUEST_MILLIS = 1_000;
    private static final int LONGEST_REQUEST_MILLIS = 600_000;

    private KafkaSettings() {}

    /** Acknowledged by all in-sync replicas; an outage never blocks a send for long. */
    static Map<String, Object> producer(Brokers brokers) {
        Map<String, Object> settings = common(brokers);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        // With it a producer takes a whole processor while its broker is slow: when events expire
        // on
        // their way it asks without a pause whether it may number the next ones. Events have ids,
        // and
        // one request at a time keeps their order.
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        // What is handed over together goes together.
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 1);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, scaled(brokers, 200));
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, requestMillis(brokers));
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, scaled(brokers, 2_000));
        return settings;
    }

    /** Without a group: the follower assigns itself all partitions and commits nothing. */
    static Map<String, Object> consumer(Brokers brokers) {
        Map<String, Object> settings = common(brokers);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 250);
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, requestMillis(brokers));
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, scaled(brokers, 1_500));
        return settings;
    }

    /** For creating topics. */
    static Map<String, Object> admin(Brokers brokers) {
        Map<String, Object> settings = common(brokers);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, scaled(brokers, 2_000));
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, scaled(brokers, 4_000));
        return settings;
    }

    /**
     * The user's {@code request.timeout.ms}, within one second (the default) and ten minutes.
     *
     * @throws ConfigException if it is not a number
     */
    public static int requestMillis(Brokers brokers) {
        String name = CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG;
        Object wanted = brokers.settings().getOrDefault(name, REQUEST_MILLIS);
        return Math.clamp(
                (Long) ConfigDef.parseType(name, wanted.toString(), ConfigDef.Type.LONG),
                REQUEST_MILLIS,
                LONGEST_REQUEST_MILLIS);
    }

    private static int scaled(Brokers brokers, long usualMillis) {
        return Math.toIntExact(usualMillis * requestMillis(brokers) / REQUEST_MILLIS);
    }

    /** Prepares the bootstrap servers' host names for use during a DNS outage. */
    public static void keepHosts(Brokers brokers) {
        for (String server : brokers.bootstrap().split(",", -1)) {
            try {
                HostResolver.shared().keep(ServerAddress.parse(server).host());
            } catch (IllegalArgumentException e) {
                // Kafka's client reports the invalid address.
            }
        }
    }

    private static Map<String, Object> common(Brokers brokers) {
        keepHosts(brokers);
        Map<String, Object> settings = new HashMap<>(brokers.settings());
        // One process's clients are in no group and no transaction, whatever its settings say.
        settings.keySet().removeIf(name -> name.startsWith("group."));
        settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers.bootstrap());
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 50);
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 200);
        settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 50);
        settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200);
        settings.put(
                CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                scaled(brokers, 500));
        settings.put(
                CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG,
                requestMillis(brokers));
        settings.put(CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG, "none");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }
}
