package io.pgbaton.cluster.domain.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pgbaton.cluster.store.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTargetTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                              | the end of the WAL archive     | true  | false
                    {"timeline":1}                  | the end of the WAL archive     | true  | false
                    {"time":"2026-12-20T12:00:00Z"} | 2026-12-20T12:00:00Z           | false | false
                    {"lsn":"16/B374D848"}           | LSN 16/B374D848                | false | false
                    {"beforeXid":3}                 | the point before transaction 3 | false | true
                    {"restorePoint":"v2"}           | restore point "v2"             | false | true
                    """)
    void shouldStoreAndDescribeEachKindOfTarget(
            String json, String description, boolean latest, boolean replay) {
        // When
        RecoveryTarget target = Json.read(json, RecoveryTarget.class);

        // Then
        assertThat(Json.write(target)).isEqualTo(json);
        assertThat(target.describe()).isEqualTo(description);
        assertThat(target.latest()).isEqualTo(latest);
        assertThat(target.foundOnlyByReplay()).isEqualTo(replay);
    }

    @Test
    void shouldRefuseATargetThatPostgresCannotReach() {
        assertThat(named("a".repeat(63)).restorePoint()).hasSize(63);
        assertThatIllegalArgumentException().isThrownBy(() -> named("ä".repeat(32)));
        assertThatIllegalArgumentException().isThrownBy(() -> named(""));
        assertThatIllegalArgumentException().isThrownBy(() -> named("a\nfsync = off"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RecoveryTarget(null, null, 2L, null, null));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RecoveryTarget(null, null, 700L, "v2", null));
        assertThatIllegalArgumentException().isThrownBy(() -> RecoveryTarget.LATEST.onTimeline(0));
    }

    private static RecoveryTarget named(String name) {
        return new RecoveryTarget(null, null, null, name, null);
    }
}
