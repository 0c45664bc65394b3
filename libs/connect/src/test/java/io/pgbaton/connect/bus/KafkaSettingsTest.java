package io.pgbaton.connect.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.Brokers;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaSettingsTest {

    private static final Brokers BROKERS =
            new Brokers(
                    "kafka1:9093",
                    Map.of(
                            "bootstrap.servers", "elsewhere:1",
                            "security.protocol", "SASL_SSL",
                            "acks", "0",
                            "enable.auto.commit", "true",
                            "group.id", "health-monitor",
                            "transactional.id", "t",
                            "sasl.jaas.config", "secret"));

    @Test
    void shouldPassOnTheAuthenticationSettings() {
        assertThat(KafkaSettings.producer(BROKERS)).containsEntry("security.protocol", "SASL_SSL");
        assertThat(KafkaSettings.consumer(BROKERS)).containsEntry("security.protocol", "SASL_SSL");
        assertThat(KafkaSettings.admin(BROKERS)).containsEntry("security.protocol", "SASL_SSL");
    }

    @Test
    void shouldKeepTheSettingsThatEventDeliveryDependsOn() {
        assertThat(KafkaSettings.producer(BROKERS))
                .containsEntry("bootstrap.servers", "kafka1:9093")
                .containsEntry("acks", "all")
                .doesNotContainKey("transactional.id");
        assertThat(KafkaSettings.consumer(BROKERS))
                .containsEntry("enable.auto.commit", false)
                .doesNotContainKey("group.id");
    }

    @Test
    void shouldRaiseAllTimeoutsWithTheRequestTimeout() {
        // Given
        Brokers remote = new Brokers("kafka1:9093", Map.of("request.timeout.ms", "30000"));

        // Then
        assertThat(KafkaSettings.producer(BROKERS)).containsEntry("request.timeout.ms", 1_000);
        assertThat(KafkaSettings.producer(remote))
                .containsEntry("request.timeout.ms", 30_000)
                .containsEntry("delivery.timeout.ms", 60_000)
                .containsEntry("socket.connection.setup.timeout.ms", 15_000);
        assertThat(KafkaSettings.consumer(remote)).containsEntry("default.api.timeout.ms", 45_000);
        assertThat(KafkaSettings.admin(remote)).containsEntry("request.timeout.ms", 60_000);
    }

    @Test
    void shouldShowNoPassword() {
        assertThat(BROKERS).hasToString("kafka1:9093");
    }
}
