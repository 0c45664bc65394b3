package io.pgbaton.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateTermTest {

    @ParameterizedTest
    @CsvSource({
        "CN=pgbaton main, 3650, 91, false", "CN=pgbaton main, 3650, 89, true",
                "CN=pgbaton main, 60, 60, true",
        "CN=Company, 365, 89, true", "CN=Company, 90, 30, false", "CN=Company, 90, 13, true"
    })
    void shouldGiveNinetyDaysOfNoticeExceptForShortLivedCertificates(
            String issuer, int lifetime, int left, boolean soon) {
        // Given
        Instant end = Instant.EPOCH.plus(Duration.ofDays(lifetime));

        // Then
        assertThat(
                        new CertificateTerm(Instant.EPOCH, end, issuer)
                                .expiresSoon(end.minus(Duration.ofDays(left))))
                .isEqualTo(soon);
    }
}
