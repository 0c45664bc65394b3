package io.pgbaton.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.gateway.problem.Problem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryValuesTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "512B, 512",
        "16kB, 16384",
        "10MB, 10485760",
        "10 MB, 10485760",
        "1.5GB, 1610612736",
        "1TB, 1099511627776",
        "9223372036854775807, 9223372036854775807",
        "999999999999TB, 9223372036854775807"
    })
    void shouldReadALagWithPostgresUnits(String text, long bytes) {
        assertThat(QueryValues.lag(text)).hasValue(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10mb", "10s", "-1", "MB"})
    void shouldRejectAnInvalidLag(String text) {
        assertThatThrownBy(() -> QueryValues.lag(text))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.status()).isEqualTo(400));
    }
}
