package io.pgbaton.connect.bus;

import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/** Defines the retention settings of each Kafka topic. */
final class TopicRetention {

    private static final Duration EVENTS = Duration.ofDays(30);

    /**
     * The settings that, if set on the topic itself, show that an administrator has configured it.
     */
    private static final List<String> EXPLICIT_SETTINGS =
            List.of(
                    TopicConfig.CLEANUP_POLICY_CONFIG,
                    TopicConfig.RETENTION_MS_CONFIG,
                    TopicConfig.RETENTION_BYTES_CONFIG,
                    TopicConfig.SEGMENT_MS_CONFIG);

    private TopicRetention() {}

    static Map<String, String> settings(Topic topic) {
        return switch (topic) {
            case OBSERVATIONS -> timeBasedRetention(Duration.ofMinutes(10), Duration.ofMinutes(2));
            case TOPOLOGY ->
                    Map.of(
                            TopicConfig.CLEANUP_POLICY_CONFIG,
                            TopicConfig.CLEANUP_POLICY_COMPACT,
                            TopicConfig.SEGMENT_MS_CONFIG,
                            millis(Duration.ofHours(1)));
            case RECOVERY, POOLS, ALERTS, BACKUPS -> timeBasedRetention(EVENTS, Duration.ofDays(1));
        };
    }

    /**
     * Returns whether an existing topic should get {@link #settings} because it has only the
     * broker's defaults, as after automatic creation. A default retention of more than 30 days is
     * kept, because a consumer may rely on that history. The observations topic is changed even
     * then.
     */
    static boolean needsSetting(Topic topic, Config current) {
        boolean deliberate =
                EXPLICIT_SETTINGS.stream()
                        .map(current::get)
                        .filter(Objects::nonNull)
                        .anyMatch(entry ->
                                entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        ConfigEntry retention = current.get(TopicConfig.RETENTION_MS_CONFIG);
        if (deliberate || retention == null || retention.value() == null) {
            return false;
        }
        long millis = Long.parseLong(retention.value());
        return topic == Topic.OBSERVATIONS || (millis >= 0 && millis <= EVENTS.toMillis());
    }

    /**
     * Returns the settings for time-based retention. Kafka deletes only whole segments, and never
     * the newest one, so segments must be closed in time.
     */
    private static Map<String, String> timeBasedRetention(Duration retention, Duration segment) {
        return Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG,
                TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.RETENTION_MS_CONFIG,
                millis(retention),
                TopicConfig.SEGMENT_MS_CONFIG,
                millis(segment));
    }

    private static String millis(Duration duration) {
        return Long.toString(duration.toMillis());
    }
}
