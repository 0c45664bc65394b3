package io.pgbaton.coordinator.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncSettingsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|v|0|v|REMOVABLE",
                "true|v|0|w|NEEDED",
                "true|''|0|''|REMOVABLE",
                "true|v|0|''|NEEDED",
                "true|v|0|*|NEEDED",
                "true|Db-1,w|0|2 (\"Db-1\",w)|REMOVABLE",
                "true|v,w|0|v|NEEDED",
                "quorum|v|0|ANY 1 (v,w)|NEEDED",
                "quorum|v,w|0|ANY 1 (v,w)|NEEDED",
                "quorum|v,w|1|ANY 1 (v,w)|REMOVABLE",
                "false|''|0|''|REMOVABLE"
            })
    void I17_shouldKeepItsOwnSettingUntilPatronisValueSupportsTheSyncKey(
            String mode, String standbys, int quorum, String value, OwnSetting expected) {
        // Given
        PatroniState patroni =
                PatroniState.of(
                        Map.of(
                                "config",
                                Json.write(Map.of("synchronous_mode", mode)),
                                "sync",
                                Json.write(Map.of("sync_standby", standbys, "quorum", quorum))));

        // When, Then
        assertThat(SyncSettings.onPrimary(value, patroni)).isEqualTo(expected);
    }
}
