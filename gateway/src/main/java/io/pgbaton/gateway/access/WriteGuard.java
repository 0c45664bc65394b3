package io.pgbaton.gateway.access;

import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.gateway.problem.Problem;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;

/**
 * Checks that a request for an operation arrived securely, and was not forged by another site. A
 * browser sends cookies and passwords automatically, but sends JSON or a custom header to another
 * origin only if CORS allows it, which the gateway never does.
 */
public final class WriteGuard {

    private WriteGuard() {}

    /**
     * Checks the connection and the headers.
     *
     * @param behindTlsProxy whether a proxy has terminated HTTPS
     * @throws Problem if the request must be rejected
     */
    public static void check(HttpServerRequest request, boolean behindTlsProxy) {
        requireSecure(
                request.isSSL() || behindTlsProxy,
                request.connection().remoteAddress().hostAddress());
        if (isCrossSite(request)) {
            throw new Problem(
                    403,
                    "cross-site request",
                    "Operations are accepted only from the gateway's own console, and from programs.");
        }
        String type = Objects.requireNonNullElse(request.getHeader("Content-Type"), "");
        if (!type.split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
            throw new Problem(
                    415,
                    "unsupported media type",
                    "Send the body as JSON, with Content-Type: application/json.");
        }
    }

    static void requireSecure(boolean encrypted, String client) {
        if (!encrypted && !Hosts.loopback(client)) {
            throw new Problem(
                    403,
                    "HTTPS is required",
                    "operations need HTTPS or a loopback address; set pgbaton.http.tls.certificate on the gateway, or pgbaton.behind-tls-proxy (docs/install/security.md)");
        }
    }

    static boolean isCrossSite(HttpServerRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        return site != null && !site.equals("same-origin");
    }
}
