package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ControlFileTest {

    @Test
    void shouldRaiseOnlyWhatWouldKeepAStandbyFromStarting() {
        // Given
        ControlFile own = control(100, 64);
        ControlFile primary = control(300, 32);

        // When, Then
        assertThat(own.settingsToRaise(primary))
                .containsExactly(new AutoConf.Setting("max_connections", "300"));
    }

    @Test
    void shouldCompareTheLimitsThatTheNextStartWillUse() {
        // Given
        Map<String, String> files =
                Map.of("max_connections", "400", "max_locks_per_transaction", "32");
        ControlFile own =
                control(100, 64).withConfiguredLimits(name -> files.getOrDefault(name, ""));

        // When, Then
        assertThat(own.settingsToRaise(control(300, 64)))
                .containsExactly(new AutoConf.Setting("max_locks_per_transaction", "64"));
    }

    /** Parses a control file in the output format of pg_controldata. */
    private static ControlFile control(int connections, int locks) {
        return ControlFile.parse(
                """
                Database system identifier:           7721555848294940776
                Database cluster state:               shut down
                max_connections setting:              %d
                max_worker_processes setting:         8
                max_wal_senders setting:              20
                max_prepared_xacts setting:           0
                max_locks_per_xact setting:           %d
                """
                        .formatted(connections, locks));
    }
}
