package io.pgbaton.cluster.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Determines from a client's connection failure whether a certificate was the cause, and describes
 * the problem.
 */
public final class CertificateFlaw {

    private static final String ALERT = "Received fatal alert: ";

    /**
     * Matches the messages for a host name mismatch, for which Java has no exception type
     * (sun.security.util.HostnameChecker). The last alternative is for names with a {@code _},
     * which Java never matches to a certificate.
     */
    private static final Pattern NAME =
            Pattern.compile("(No (subject alternative|name matching)|Illegal given domain name).*");

    private CertificateFlaw() {}

    /**
     * Returns the certificate problem as a phrase that can follow "it" or a server's name; null if
     * no certificate caused the failure.
     */
    public static @Nullable String words(@Nullable Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            String said = String.valueOf(t.getMessage());
            if (t instanceof CertificateExpiredException) {
                return "shows a certificate that has expired (%s)".formatted(said);
            }
            if (t instanceof CertificateNotYetValidException) {
                return "shows a certificate that is not valid yet (%s)".formatted(said);
            }
            if (t instanceof CertPathBuilderException) {
                return "shows a certificate of an unknown authority";
            }
            if (t instanceof CertificateException && NAME.matcher(said).matches()) {
                return "shows a certificate for another name (%s)".formatted(said);
            }
            if (t instanceof SSLException && said.contains(ALERT)) {
                return "does not take this client's certificate (%s)"
                        .formatted(said.substring(said.indexOf(ALERT) + ALERT.length()));
            }
        }
        return null;
    }
}
