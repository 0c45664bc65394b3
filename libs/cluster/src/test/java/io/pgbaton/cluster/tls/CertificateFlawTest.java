package io.pgbaton.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.tls.CertificateFlaw.Kind;
import java.net.ConnectException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CertificateFlawTest {

    @ParameterizedTest
    @MethodSource("flaws")
    void shouldDescribeTheCertificateProblem(Exception cause, Kind kind, String words) {
        SSLHandshakeException failure = new SSLHandshakeException("no");
        failure.initCause(new CertificateException("PKIX", cause));

        assertThat(CertificateFlaw.describe(failure)).startsWith(words);
        assertThat(CertificateFlaw.of(failure).map(CertificateFlaw::kind)).contains(kind);
    }

    static Stream<Arguments> flaws() {
        return Stream.of(
                Arguments.of(
                        new CertificateExpiredException("NotAfter: yesterday"),
                        Kind.OUTSIDE_VALIDITY,
                        "shows a certificate that has expired (NotAfter: yesterday)"),
                Arguments.of(
                        new CertPathBuilderException("unable to find valid certification path"),
                        Kind.UNKNOWN_CA,
                        "shows a certificate of an unknown authority"),
                Arguments.of(
                        new CertificateException("No name matching kafka1 found"),
                        Kind.WRONG_NAME,
                        "shows a certificate for another name"),
                Arguments.of(
                        new CertificateException("Illegal given domain name: shop_etcd_1"),
                        Kind.WRONG_NAME,
                        "shows a certificate for another name"),
                Arguments.of(
                        new SSLHandshakeException("Received fatal alert: certificate_required"),
                        Kind.CLIENT_REJECTED,
                        "does not take this client's certificate (certificate_required)"));
    }

    @Test
    void shouldReportNoCertificateProblemIfNoServerResponds() {
        assertThat(CertificateFlaw.describe(new ConnectException("refused"))).isNull();
    }
}
