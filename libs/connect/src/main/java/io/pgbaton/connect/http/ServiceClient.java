package io.pgbaton.connect.http;

import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.connect.dns.HostResolver;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** An HTTP client for pgbaton's services. Never blocks. */
public final class ServiceClient implements AutoCloseable {

    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    /**
     * The exception text for a server that does not use TLS. Java has no exception type for this
     * case (see sun.security.ssl.SSLEngineInputRecord).
     */
    private static final String NO_TLS = "plaintext connection";

    /**
     * The exception text for a response body that exceeds the limit. Java has no exception type for
     * this case (see jdk.internal.net.http.LimitingSubscriber).
     */
    private static final String TOO_LONG = "body exceeds capacity";

    private final BoundedHttp http;
    private final @Nullable Token token;

    /**
     * Creates a client without opening a connection.
     *
     * @param connect the connection timeout
     * @throws IllegalArgumentException if the token file cannot be used
     * @throws io.pgbaton.cluster.tls.UnusablePem if the CA certificate file cannot be used
     */
    public ServiceClient(HttpAccess access, Duration connect) {
        Path file = access.tokenFile();
        this.token = file == null ? null : new Token(file);
        this.http = new BoundedHttp(access.tls().context(), connect);
    }

    /**
     * Sends a GET request and returns the body of a response with status 200. The future fails with
     * a {@link ServiceRefusal} for any other status, and for an invalid certificate.
     *
     * @param address {@code host:port} or {@code https://host:port}
     * @param timeout the limit for the whole response
     */
    public CompletableFuture<byte[]> get(String address, String path, Duration timeout) {
        ServerAddress server;
        try {
            server = ServerAddress.parseHttp(address).withPath(path);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(
                    new ServiceRefusal(
                            "has an invalid address; use host:port or https://host:port", e));
        }
        return send(server, request -> request, timeout).thenApply(this::body);
    }

    /**
     * Sends a request with the token, and returns the response whatever its status. The future
     * fails with a {@link ServiceRefusal} for an invalid certificate.
     *
     * @param request adds the method, headers and body
     * @param timeout the limit for the whole response
     */
    public CompletableFuture<HttpResponse<byte[]>> send(
            ServerAddress server, UnaryOperator<HttpRequest.Builder> request, Duration timeout) {
        HostResolver.shared().cacheForOutage(server.host());
        return http.send(server, builder -> request.apply(showingToken(builder)), timeout)
                .exceptionally(failure -> {
                    throw failed(failure);
                });
    }

    private HttpRequest.Builder showingToken(HttpRequest.Builder request) {
        return token == null
                ? request
                : request.setHeader("Authorization", "Bearer " + token.current());
    }

    private byte[] body(HttpResponse<byte[]> response) {
        if (response.statusCode() == OK) {
            return response.body();
        }
        if (response.statusCode() != UNAUTHORIZED) {
            throw new ServiceRefusal("responded with HTTP status " + response.statusCode());
        }
        throw new ServiceRefusal(
                token == null
                        ? "requires a token; specify the token file (pgbaton.http.token-file,"
                                + " --http-token-file)"
                        : "rejected the token; use the same token in the client's and the server's token files");
    }

    private static CompletionException failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        String flaw = CertificateFlaw.describe(cause);
        if (flaw == null && cause instanceof SSLException) {
            flaw =
                    String.valueOf(cause.getMessage()).contains(NO_TLS)
                            ? "does not use TLS; remove https:// from its address"
                            : "cannot be reached over TLS (" + cause.getMessage() + ")";
        }
        if (String.valueOf(cause.getMessage()).startsWith(TOO_LONG)) {
            flaw = "sent a response that is too large for a pgbaton service; check its address";
        }
        return new CompletionException(flaw == null ? cause : new ServiceRefusal(flaw, cause));
    }

    @Override
    public void close() {
        http.close();
    }
}
