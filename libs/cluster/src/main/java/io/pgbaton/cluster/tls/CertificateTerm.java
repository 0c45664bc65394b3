package io.pgbaton.cluster.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The validity of a certificate.
 *
 * @param issuer the issuer's distinguished name
 */
public record CertificateTerm(Instant start, Instant end, String issuer) {

    private static final Duration NOTICE = Duration.ofDays(90);
    private static final Duration SHORT_NOTICE = Duration.ofDays(14);

    public static CertificateTerm of(X509Certificate certificate) {
        return new CertificateTerm(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                certificate.getIssuerX500Principal().getName());
    }

    /**
     * Returns whether an operator should renew the certificate now. Other authorities issue
     * certificates for a few months and renew them automatically; the usual notice would cover most
     * of their life.
     */
    public boolean expiresSoon(Instant now) {
        boolean shortLived =
                !issuer.startsWith("CN=pgbaton")
                        && end.isBefore(start.plus(NOTICE.multipliedBy(3)));
        return end.isBefore(now.plus(shortLived ? SHORT_NOTICE : NOTICE));
    }
}
