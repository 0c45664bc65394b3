package io.pgbaton.connect.bus;

import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/** How long each topic keeps its events. */
final class TopicRetention {

    private static final Duration EVENTS = Duration.ofDays(30);

    /** A topic that has one of these as its own setting was configured by an administrator. */
    private static final List<String> DELIBERATE =
            List.of(
                    TopicConfig.CLEANUP_POLICY_CONFIG,
                    TopicConfig.RETENTION_MS_CONFIG,
                    TopicConfig.RETENTION_BYTES_CONFIG,
                    TopicConfig.SEGMENT_MS_CONFIG);

    private TopicRetention() {}

    static Map<String, String> settings(Topic topic) {
        return switch (topic) {
            case OBSERVATIONS -> kept(Duration.ofMinutes(10), Duration.ofMinutes(2));
            case TOPOLOGY ->
                    Map.of(
                            TopicConfig.CLEANUP_POLICY_CONFIG,
                            TopicConfig.CLEANUP_POLICY_COMPACT,
                            TopicConfig.SEGMENT_MS_CONFIG,
                            millis(Duration.ofHours(1)));
            case RECOVERY, POOLS, ALERTS, BACKUPS -> kept(EVENTS, Duration.ofDays(1));
        };
    }

    /**
     * Whether an existing topic has only the broker's defaults, as after an automatic creation, and
     * is to get {@link #settings}. A default that keeps events for longer stays, except for
     * observations: a consumer may rely on that history.
     */
    static boolean needsSetting(Topic topic, Config current) {
        boolean deliberate =
                DELIBERATE.stream()
                        .map(current::get)
                        .filter(Objects::nonNull)
                        .anyMatch(
                                entry ->
                                        entry.source()
                                                == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        ConfigEntry retention = current.get(TopicConfig.RETENTION_MS_CONFIG);
        if (deliberate || retention == null || retention.value() == null) {
            return false;
        }
        long millis = Long.parseLong(retention.value());
        return topic == Topic.OBSERVATIONS || (millis >= 0 && millis <= EVENTS.toMillis());
    }

    /** Whole segments are deleted, the newest never: it has to be closed in time. */
    private static Map<String, String> kept(Duration retention, Duration segment) {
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
