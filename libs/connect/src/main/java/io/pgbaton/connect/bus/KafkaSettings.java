package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.connect.dns.HostResolver;
import java.io.IOException;
import java.net.Socket;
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
 * Builds the settings of the Kafka clients so that a broker failure does not block a service and
 * delays events only briefly. Each value was measured by killing and restarting a broker. Settings
 * that are not set here keep the user's values. For a distant or slow broker, the user's {@code
 * request.timeout.ms} raises all timeouts in proportion.
 */
public final class KafkaSettings {

    private static final int REQUEST_MILLIS = 1_000;
    private static final int MAX_REQUEST_MILLIS = 600_000;

    private KafkaSettings() {}

    /**
     * Returns the producer settings: all in-sync replicas must acknowledge an event, and an outage
     * never blocks a send for long.
     */
    static Map<String, Object> producer(Brokers brokers) {
        Map<String, Object> settings = common(brokers);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        // An idempotent producer uses a whole CPU while its broker is slow: when events expire in
        // flight, it checks in a busy loop whether it may assign the next sequence numbers.
        // Idempotence is not needed, because events have IDs and a single in-flight request
        // preserves their order.
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        // Events that are submitted together are sent in one batch.
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 1);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, scaled(brokers, 200));
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, requestMillis(brokers));
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, scaled(brokers, 2_000));
        return settings;
    }

    /**
     * Returns the consumer settings. There is no consumer group: the follower assigns itself all
     * partitions and commits no offsets.
     */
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

    /** Returns the settings of the admin client that creates topics. */
    static Map<String, Object> admin(Brokers brokers) {
        Map<String, Object> settings = common(brokers);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, scaled(brokers, 2_000));
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, scaled(brokers, 4_000));
        return settings;
    }

    /**
     * Returns the user's {@code request.timeout.ms}, limited to between one second (the default)
     * and ten minutes.
     *
     * @throws ConfigException if the setting is not a number
     */
    public static int requestMillis(Brokers brokers) {
        String name = CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG;
        Object wanted = brokers.settings().getOrDefault(name, REQUEST_MILLIS);
        return Math.clamp(
                (Long) ConfigDef.parseType(name, wanted.toString(), ConfigDef.Type.LONG),
                REQUEST_MILLIS,
                MAX_REQUEST_MILLIS);
    }

    private static int scaled(Brokers brokers, long usualMillis) {
        return Math.toIntExact(usualMillis * requestMillis(brokers) / REQUEST_MILLIS);
    }

    /**
     * Returns false if no Kafka is configured and nothing listens on the default address. That
     * costs one local connection attempt, whereas Kafka's client would keep retrying.
     */
    public static boolean mayExist(Brokers brokers) {
        if (brokers.configured()) {
            return true;
        }
        ServerAddress server = ServerAddress.parse(brokers.bootstrap());
        try (Socket socket = new Socket(server.host(), server.port())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Prepares the bootstrap servers' host names for use during a DNS outage. */
    public static void cacheHostNames(Brokers brokers) {
        for (String server : brokers.bootstrap().split(",", -1)) {
            try {
                HostResolver.shared().cacheForOutage(ServerAddress.parse(server).host());
            } catch (IllegalArgumentException e) {
                // Kafka's client reports the invalid address.
            }
        }
    }

    private static Map<String, Object> common(Brokers brokers) {
        cacheHostNames(brokers);
        Map<String, Object> settings = new HashMap<>(brokers.settings());
        // These clients use no consumer group and no transactions, even if the user's settings
        // configure them.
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
        // The timeout includes the TLS handshake, and doubles after each failure up to this limit.
        settings.put(
                CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG,
                scaled(brokers, 4_000));
        settings.put(CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG, "none");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }
}
