package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupTest {

    @Test
    void shouldExplainHowToNameTheVantageWhenItIsMissing() {
        // Given
        MonitorConfig config = config(Map.of());
        // When, Then
        assertThatThrownBy(() -> Startup.settings(config))
                .hasMessageContaining("pgbaton.vantage is not set")
                .hasMessageContaining("PGBATON_VANTAGE=a");
    }

    @Test
    void shouldRefuseAnInvalidName() {
        // Given
        MonitorConfig config = config(Map.of("pgbaton.vantage", "a/b"));
        // When, Then
        assertThatThrownBy(() -> Startup.settings(config)).hasMessageContaining("'a/b'");
    }

    @ParameterizedTest
    @CsvSource({"interval,0", "timeout,5ms"})
    void shouldRefuseAProbeSettingThatCannotWork(String key, String value) {
        // Given
        MonitorConfig config =
                config(Map.of("pgbaton.vantage", "a", "pgbaton.probe." + key, value));
        // When, Then
        assertThatThrownBy(() -> Startup.settings(config))
                .hasMessageStartingWith("pgbaton.probe." + key + " is ")
                .hasMessageContaining("Set it to between");
    }

    @ParameterizedTest
    @CsvSource({"10ms,5s,10,5000", "400ms,200ms,400,200", "900ms,50ms,400,200", "1s,1h,400,60000"})
    void shouldLimitProbeSettingsThatWouldMakeVerdictsFlap(
            String interval, String timeout, long usedInterval, long usedTimeout) {
        // When
        WatchSettings settings =
                Startup.settings(
                        config(
                                Map.of(
                                        "pgbaton.vantage",
                                        "a",
                                        "pgbaton.probe.interval",
                                        interval,
                                        "pgbaton.probe.timeout",
                                        timeout)));
        // Then
        assertThat(settings.interval()).hasMillis(usedInterval);
        assertThat(settings.timeout()).hasMillis(usedTimeout);
    }

    @Test
    void shouldAdvertiseTheHttpAddressUnlessConfiguredOtherwise() {
        // Given
        MonitorConfig silent = config(Map.of("pgbaton.vantage", "a"));
        MonitorConfig reported =
                config(Map.of("pgbaton.vantage", "a", "pgbaton.advertised-address", "m1:80"));
        // When
        String derived = Startup.advertisedAddress(silent, false, "127.0.0.51", 8081);
        String given = Startup.advertisedAddress(reported, false, "127.0.0.51", 8081);
        // Then
        assertThat(derived).isEqualTo("127.0.0.51:8081");
        assertThat(given).isEqualTo("m1:80");
    }

    @Test
    void shouldAdvertiseThatItSpeaksHttps() {
        // Given
        MonitorConfig silent = config(Map.of("pgbaton.vantage", "a"));
        MonitorConfig proxied =
                config(
                        Map.of(
                                "pgbaton.vantage",
                                "a",
                                "pgbaton.advertised-address",
                                "https://m1.example.org"));
        // When
        String derived = Startup.advertisedAddress(silent, true, "127.0.0.51", 8081);
        String given = Startup.advertisedAddress(proxied, false, "127.0.0.51", 8081);
        // Then
        assertThat(derived).isEqualTo("https://127.0.0.51:8081");
        assertThat(given).isEqualTo("https://m1.example.org");
    }

    private static MonitorConfig config(Map<String, String> values) {
        return new SmallRyeConfigBuilder()
                .withMapping(MonitorConfig.class)
                .withConverter(
                        java.time.Duration.class,
                        100,
                        new io.quarkus.runtime.configuration.DurationConverter())
                .withDefaultValues(values)
                .build()
                .getConfigMapping(MonitorConfig.class);
    }
}
