package io.pgbaton.cluster.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A problem with a certificate that caused a client's connection to fail.
 *
 * @param text the problem, as a phrase that can follow "it" or a server's name
 */
public record CertificateFlaw(Kind kind, String text) {

    private static final String ALERT = "Received fatal alert: ";

    /**
     * Matches the messages for a host name mismatch, for which Java has no exception type
     * (sun.security.util.HostnameChecker). The last alternative is for names with a {@code _},
     * which Java never matches to a certificate.
     */
    private static final Pattern NAME =
            Pattern.compile("(No (subject alternative|name matching)|Illegal given domain name).*");

    /** What is wrong with the certificate. */
    public enum Kind {
        /** The server's certificate has expired, or is not valid yet. */
        OUTSIDE_VALIDITY,
        /** No trusted CA has signed the server's certificate. */
        UNKNOWN_CA,
        /** The server's certificate is for another host name. */
        WRONG_NAME,
        /** The server has rejected the client's certificate. */
        CLIENT_REJECTED
    }

    /** Returns the {@link #text} of a failure's certificate problem; null if it has none. */
    public static @Nullable String describe(@Nullable Throwable failure) {
        return of(failure).map(CertificateFlaw::text).orElse(null);
    }

    /** Returns the certificate problem that caused a connection failure, if there is one. */
    public static Optional<CertificateFlaw> of(@Nullable Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            String output = String.valueOf(t.getMessage());
            if (t instanceof CertificateExpiredException) {
                return found(
                        Kind.OUTSIDE_VALIDITY,
                        "shows a certificate that has expired (%s)".formatted(output));
            }
            if (t instanceof CertificateNotYetValidException) {
                return found(
                        Kind.OUTSIDE_VALIDITY,
                        "shows a certificate that is not valid yet (%s)".formatted(output));
            }
            if (t instanceof CertPathBuilderException) {
                return found(Kind.UNKNOWN_CA, "shows a certificate of an unknown authority");
            }
            if (t instanceof CertificateException && NAME.matcher(output).matches()) {
                return found(
                        Kind.WRONG_NAME,
                        "shows a certificate for another name (%s)".formatted(output));
            }
            if (t instanceof SSLException && output.contains(ALERT)) {
                return found(
                        Kind.CLIENT_REJECTED,
                        "does not take this client's certificate (%s)"
                                .formatted(
                                        output.substring(output.indexOf(ALERT) + ALERT.length())));
            }
        }
        return Optional.empty();
    }

    private static Optional<CertificateFlaw> found(Kind kind, String text) {
        return Optional.of(new CertificateFlaw(kind, text));
    }
}
