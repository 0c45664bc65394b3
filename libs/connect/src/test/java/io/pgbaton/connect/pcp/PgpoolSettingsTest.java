package io.pgbaton.connect.pcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgpoolSettingsTest {

    private static final Map<String, String> WELL =
            Map.of(
                    "backend_clustering_mode", "1",
                    "follow_primary_command", "",
                    "failover_command", "",
                    "failover_on_backend_error", "0",
                    "backend_hostname0", "10.0.0.1",
                    "backend_port0", "5432",
                    "backend_status0", "waiting",
                    "backend_flag0", "ALLOW_TO_FAILOVER",
                    "backend_hostname1", "10.0.0.2",
                    "backend_port1", "5433");

    @Test
    void shouldListTheNodesInPgpoolsOrder() {
        // When
        PgpoolSettings settings = new PgpoolSettings(WELL);

        // Then
        assertThat(settings.backends())
                .containsExactly(
                        new Backend(0, "10.0.0.1", 5432, "", true, false),
                        new Backend(1, "10.0.0.2", 5433, "", false, false));
        assertThat(settings.unmanageableReason()).isEmpty();
        assertThat(settings.advice()).isEmpty();
    }

    @Test
    void shouldListTheNodesRegardlessOfTheirNumbers() {
        // Given
        Map<String, String> values = new HashMap<>();
        for (int id : List.of(10, 3, 1)) {
            values.put("backend_hostname" + id, "10.0.0." + id);
            values.put("backend_port" + id, "5432");
            values.put("backend_status" + id, "quarantine");
            values.put("backend_application_name" + id, "pg" + id);
        }

        // When
        PgpoolSettings settings = new PgpoolSettings(values);

        // Then
        assertThat(settings.backends())
                .containsExactly(
                        new Backend(1, "10.0.0.1", 5432, "pg1", false, false),
                        new Backend(3, "10.0.0.3", 5432, "pg3", false, false),
                        new Backend(10, "10.0.0.10", 5432, "pg10", false, false));
    }

    @ParameterizedTest
    @CsvSource({
        "follow_primary_command, /etc/follow.sh %h, set follow_primary_command = ",
        "backend_clustering_mode, 3, set backend_clustering_mode",
        "backend_flag0, ALWAYS_PRIMARY|ALLOW_TO_FAILOVER, remove ALWAYS_PRIMARY from backend_flag0"
    })
    void shouldNotBeManagedIfThatWouldBeHarmful(String name, String value, String repair) {
        assertThat(with(name, value).unmanageableReason().orElseThrow()).contains(repair);
    }

    /**
     * Versions before 4.2 have {@code master_slave_mode} instead of {@code
     * backend_clustering_mode}.
     */
    @Test
    void shouldNotAskAnOldVersionForSettingsThatItDoesNotKnow() {
        assertThat(
                        new PgpoolSettings(Map.of("master_slave_mode", "1"))
                                .unmanageableReason()
                                .orElseThrow())
                .contains("upgrade it");
    }

    @ParameterizedTest
    @CsvSource({"failover_command, /etc/failover.sh", "failover_on_backend_error, 1"})
    void shouldAdviseAgainstSettingsThatLetPgpoolChooseAPrimary(String name, String value) {
        assertThat(with(name, value).advice())
                .singleElement()
                .asString()
                .contains("set " + name + " = ");
    }

    /**
     * Two other watchdog members may detach a backend before this member's own health check has
     * failed.
     */
    @Test
    void shouldExpectDetachesWithoutAFailedCheckIfTheWatchdogIsOn() {
        assertThat(with("use_watchdog", "1").watchdog()).isTrue();
        assertThat(with("use_watchdog", "1").detachesWithoutHealthCheck()).isTrue();
        assertThat(with("use_watchdog", "0").watchdog()).isFalse();
        assertThat(with("use_watchdog", "0").detachesWithoutHealthCheck()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, true", "1, 0, 0, false", "0, 1, 0, false", "0, 0, 1, false"})
    void shouldUseOnlyThePrimaryIfNothingNeedsTheStandbys(
            String balance, String failback, String watchdog, boolean expected) {
        // When
        PgpoolSettings settings =
                new PgpoolSettings(
                        Map.of(
                                "load_balance_mode",
                                balance,
                                "auto_failback",
                                failback,
                                "use_watchdog",
                                watchdog));

        // Then
        assertThat(settings.usesOnlyThePrimary()).isEqualTo(expected);
    }

    private static PgpoolSettings with(String name, String value) {
        Map<String, String> values = new HashMap<>(WELL);
        values.put(name, value);
        return new PgpoolSettings(values);
    }
}
