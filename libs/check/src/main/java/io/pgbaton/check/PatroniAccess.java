package io.pgbaton.check;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.cluster.tls.TlsFiles;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The user's options for Patroni's REST API. Also provides the advice that fits these options when
 * a request fails.
 *
 * @param url the API's address; null to use the default port on the servers' hosts
 */
public record PatroniAccess(@Nullable ServerAddress url, TlsFiles tls) {

    /** Returns whether certificates were given, in which case plain HTTP must not be used. */
    boolean requiresTls() {
        return !tls.equals(TlsFiles.NONE);
    }

    /**
     * Returns why a request to the API failed and what to do, as a clause that follows the API's
     * address.
     */
    String explain(ServerAddress api, @Nullable Throwable failure) {
        if (failure instanceof ConnectException) {
            return "refuses connections or cannot be resolved; " + addressAdvice(api);
        }
        if (failure instanceof HttpTimeoutException || failure instanceof TimeoutException) {
            return "timed out; " + addressAdvice(api);
        }
        if (api.scheme().equals("http")) {
            return "does not respond with HTTP; " + addressAdvice(api);
        }
        CertificateFlaw flaw = CertificateFlaw.of(failure).orElse(null);
        if (flaw != null) {
            return explain(api, flaw);
        }
        if (failure instanceof SSLException
                && String.valueOf(failure.getMessage()).matches(".*(plaintext|Unrecognized).*")) {
            return "does not use TLS; use http://, without the options for certificates";
        }
        // With TLS 1.3 a server that rejects the client may only close the connection.
        return clientRejected();
    }

    private String explain(ServerAddress api, CertificateFlaw flaw) {
        return switch (flaw.kind()) {
            case UNKNOWN_CA ->
                    tls.authority() == null
                            ? "has a certificate from an unknown CA; pass the CA's certificate with --patroni-cacert FILE"
                            : "has a certificate that no CA in %s has signed; use the CA of restapi.certfile"
                                    .formatted(tls.authority());
            case WRONG_NAME ->
                    flaw.text()
                            + (api.equals(url)
                                    ? "; use a host name from the certificate in the URL"
                                    : "; connect to the servers by the names in their certificates, or add the address to the certificate");
            case OUTSIDE_VALIDITY -> flaw.text() + "; renew restapi.certfile, or correct the clock";
            case CLIENT_REJECTED -> clientRejected();
        };
    }

    private String clientRejected() {
        return tls.certificate() == null
                ? "closed the TLS connection; if restapi.verify_client is required, pass --patroni-cert and --patroni-key"
                : "closed the TLS connection; check that the CA in restapi.cafile has signed "
                        + tls.certificate();
    }

    /** Returns advice for an address at which this cluster's Patroni does not respond. */
    String addressAdvice(ServerAddress api) {
        if (url == null) {
            return "if the API is at another address, pass --patroni URL";
        }
        return api.equals(url)
                ? "compare the URL with restapi.connect_address, and check that Patroni is running"
                : "check restapi.connect_address and the firewall";
    }
}
