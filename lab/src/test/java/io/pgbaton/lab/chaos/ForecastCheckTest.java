package io.pgbaton.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.host.LabFailure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForecastCheckTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "If pg1 is lost, pg2 or pg3 takes over.                     | pg1  | true",
                "If pg1 is lost, pg2 or pg3 takes over.                     | etcd | true",
                "If pg1 is lost, pg2 takes over, but writes then wait.      | pg1  | false",
                "If pg1 is lost, no standby can be promoted: it is on hold. | pg1  | false",
                "If pg2 or pg3 is lost, writes wait until it is back.       | pg3  | false",
                "pg1 may be down.                                           | pg1  | false"
            })
    void shouldReportAnOutageOnlyIfStatusHadPromisedWrites(
            String status, String lost, boolean violated) {
        // Given
        ForecastCheck check = new ForecastCheck(() -> "Headline.\n" + status + "\n", _ -> {});

        // When
        check.record();

        // Then
        assertThat(check.verify(lost, () -> {})).isEmpty();
        assertThat(
                        check.verify(
                                        lost,
                                        () -> {
                                            throw new LabFailure("timed out", "");
                                        })
                                .isPresent())
                .isEqualTo(violated);
    }
}
