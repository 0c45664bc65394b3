package io.pgbaton.connect.pcp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PgpoolVersionTest {

    @ParameterizedTest
    @CsvSource({
        "4.6.1 (chirikoboshi), 4.6.7",
        "4.7.1, 4.7.2",
        "4.5.11, 4.5.12",
        "4.4.20, 4.5.12",
        "3.7.0, 4.5.12",
    })
    void shouldNameTheVersionToUpdateTo(String version, String wanted) {
        assertThat(PgpoolVersion.advice(version).orElseThrow())
                .contains("upgrade pgpool-II to " + wanted + " or later");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"4.6.7 (chirikoboshi)", "4.5.12", "4.7.2", "4.8.0", "5.0", "", "master"})
    void shouldReportNothingForOtherVersions(String version) {
        assertThat(PgpoolVersion.advice(version)).isEmpty();
    }
}
