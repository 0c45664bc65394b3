package io.pgbaton.connect.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.events.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TopicsTest {

    private final Topics topics = new Topics(new Brokers("127.0.0.1:1", Map.of()));

    @ParameterizedTest
    @EnumSource
    void shouldCompactOnlyTheTopology(Topic topic) {
        assertThat(TopicRetention.settings(topic))
                .containsEntry("cleanup.policy", topic == Topic.TOPOLOGY ? "compact" : "delete");
    }

    @Test
    void shouldKeepObservationsForTenMinutes() {
        assertThat(TopicRetention.settings(Topic.OBSERVATIONS))
                .containsEntry("retention.ms", "600000")
                .containsEntry("segment.ms", "120000");
    }

    @ParameterizedTest
    @CsvSource({
        "OBSERVATIONS, DEFAULT_CONFIG, 604800000, true",
        "OBSERVATIONS, STATIC_BROKER_CONFIG, -1, true",
        "OBSERVATIONS, DYNAMIC_TOPIC_CONFIG, 604800000, false",
        "TOPOLOGY, DEFAULT_CONFIG, 604800000, true",
        "ALERTS, DEFAULT_CONFIG, 604800000, true",
        "ALERTS, STATIC_BROKER_CONFIG, -1, false",
        "ALERTS, STATIC_BROKER_CONFIG, 31536000000, false"
    })
    void shouldReplaceADefaultRetentionButNotAnExplicitOrLongerOne(
            Topic topic, ConfigSource source, String retention, boolean replaced) {
        // Given
        ConfigEntry entry =
                new ConfigEntry(
                        "retention.ms",
                        retention,
                        source,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.LONG,
                        "");

        // Then
        assertThat(TopicRetention.needsSetting(topic, new Config(List.of(entry))))
                .isEqualTo(replaced);
    }

    @Test
    void shouldKeepTheRetentionIfAProviderRefusesShortSegments() {
        // Given
        List<Map<String, String>> accepted = new ArrayList<>();

        // When
        topics.apply(
                Topic.OBSERVATIONS,
                settings -> {
                    if (settings.containsKey("segment.ms")) {
                        throw new PolicyViolationException("segment.ms is below the minimum");
                    }
                    accepted.add(settings);
                });

        // Then
        assertThat(accepted)
                .containsExactly(Map.of("cleanup.policy", "delete", "retention.ms", "600000"));
    }

    @Test
    void shouldReportWhenThereIsNoBroker() {
        assertThat(topics.ensure()).isInstanceOf(Topics.State.Unreachable.class);
    }

    @Test
    void shouldReportANonNumericTimeout() {
        assertThat(
                        new Topics(new Brokers("127.0.0.1:1", Map.of("request.timeout.ms", "5s")))
                                .ensure())
                .asString()
                .contains("5s", "request.timeout.ms");
    }
}
