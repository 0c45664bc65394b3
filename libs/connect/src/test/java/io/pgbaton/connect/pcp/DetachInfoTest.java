package io.pgbaton.connect.pcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetachInfoTest {

    private static final LocalDateTime LED = LocalDateTime.parse("2026-12-22T10:00");

    /** Times are given in seconds after pgpool was routed to its primary. */
    @ParameterizedTest
    @CsvSource({
        // An operator detached the backend: nothing else explains it.
        "600, , false, true, true",
        "600, , false, false, true",
        "600, 300, false, true, true",
        "600, , true, true, true",
        // A health check had failed, including its retries.
        "600, 600, false, true, false",
        "605, 600, true, false, false",
        // The backend was detached when the primary changed, or was already detached when pgpool
        // started.
        "0, , false, true, false",
        "1, , true, false, false",
        "-30, , false, true, false",
        // With settings such as failover_on_backend_error, pgpool itself detaches a backend that
        // does not respond.
        "600, , true, false, false"
    })
    void shouldDistinguishAManualDetachFromPgpoolsOwn(
            int at, Integer failed, boolean premature, boolean streams, boolean byPerson) {
        // Given
        LocalDateTime check = failed == null ? null : LED.plusSeconds(failed);

        // When
        DetachInfo detachInfo = new DetachInfo(LED.plusSeconds(at), check, LED, premature);

        // Then
        assertThat(detachInfo.isManual(streams)).isEqualTo(byPerson);
    }
}
