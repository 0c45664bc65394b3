package io.pgbaton.connect.http;

import io.pgbaton.cluster.access.ServerAddress;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for servers that may crash, stall or send endless data in the middle of a
 * response. One deadline covers the whole response up to the last byte of the body, and the body's
 * size is limited. Redirects are not followed. Never blocks.
 */
public final class BoundedHttp implements AutoCloseable {

    private static final Pattern ENCODED = Pattern.compile("%([0-9A-Fa-f]{2})");

    /**
     * The maximum size of a response body in bytes. Even a health-monitor's response for thousands
     * of nodes is smaller.
     */
    private static final long MAX_BODY_BYTES = 16L << 20;

    /**
     * The system property that must be set for Java's HTTP client to send a proxy password when it
     * tunnels to an HTTPS server.
     */
    private static final String NO_PASSWORD = "jdk.http.auth.tunneling.disabledSchemes";

    static {
        if (System.getProperty(NO_PASSWORD) == null) {
            System.setProperty(NO_PASSWORD, "");
        }
    }

    private final HttpClient http;

    /**
     * Creates a client without opening a connection.
     *
     * @param connect the connection timeout
     */
    public BoundedHttp(SSLContext tls, Duration connect) {
        this(tls, connect, ProxySelector.getDefault());
    }

    /**
     * Creates a client that uses the given proxies instead of the default ones. Opens no
     * connection.
     */
    public BoundedHttp(SSLContext tls, Duration connect, ProxySelector proxies) {
        // With HTTP/1.1, a timeout closes the connection, so the next request does not reuse a dead
        // one.
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(connect)
                        .sslContext(tls)
                        .proxy(proxies)
                        .build();
    }

    /**
     * Sends a request and returns the whole response body as bytes; see {@link #send(ServerAddress,
     * UnaryOperator, BodyHandler, Duration)}.
     */
    public CompletableFuture<HttpResponse<byte[]>> send(
            ServerAddress to, UnaryOperator<HttpRequest.Builder> request, Duration timeout) {
        return send(to, request, BodyHandlers.ofByteArray(), timeout);
    }

    /**
     * Sends an HTTP request asynchronously.
     *
     * @param to the target address, including its scheme, {@code http} or {@code https}
     * @param request adds the method, headers and body to the request
     * @param timeout the limit for the whole exchange, after which the future fails with a {@link
     *     java.util.concurrent.TimeoutException}
     */
    public <T> CompletableFuture<HttpResponse<T>> send(
            ServerAddress to,
            UnaryOperator<HttpRequest.Builder> request,
            BodyHandler<T> body,
            Duration timeout) {
        CompletableFuture<HttpResponse<T>> answer = new CompletableFuture<>();
        uriHost(to)
                .thenCompose(host -> {
                    HttpRequest.Builder asked = HttpRequest.newBuilder(to.uri(host));
                    String login = to.login();
                    if (login != null) {
                        asked.setHeader("Authorization", authorizationFromUrl(login));
                    }
                    CompletableFuture<HttpResponse<T>> sent =
                            http.sendAsync(
                                    request.apply(asked).build(),
                                    BodyHandlers.limiting(body, MAX_BODY_BYTES));
                    // Close the connection if the exchange has not finished by itself.
                    answer.whenComplete((_, _) -> sent.cancel(true));
                    return sent;
                })
                .whenComplete((response, failure) -> end(answer, response, failure));
        return answer.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Returns the host to put in the URI: the host name, or its numeric address if Java's HTTP
     * client rejects the name.
     */
    private static CompletableFuture<String> uriHost(ServerAddress to) {
        if (to.uri(to.host()).getHost() != null) {
            return CompletableFuture.completedFuture(to.host());
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return InetAddress.getByName(to.host()).getHostAddress();
                    } catch (UnknownHostException e) {
                        // Java's HTTP client reports an unknown host name with the same exception
                        // type.
                        throw new UncheckedIOException(new ConnectException(e.getMessage()));
                    }
                },
                Thread::startVirtualThread);
    }

    private static <T> void end(
            CompletableFuture<HttpResponse<T>> answer,
            @Nullable HttpResponse<T> response,
            @Nullable Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof UncheckedIOException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause != null) {
            answer.completeExceptionally(cause);
        } else {
            answer.complete(response);
        }
    }

    /**
     * Returns the {@code Authorization} header value for the credentials in a URL.
     *
     * @param encoded the user name and password, percent-encoded as in the URL
     */
    public static String authorizationFromUrl(String encoded) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher digits = ENCODED.matcher(encoded);
        int done = 0;
        while (digits.find()) {
            bytes.writeBytes(
                    encoded.substring(done, digits.start()).getBytes(StandardCharsets.UTF_8));
            bytes.write(HexFormat.fromHexDigits(digits.group(1)));
            done = digits.end();
        }
        bytes.writeBytes(encoded.substring(done).getBytes(StandardCharsets.UTF_8));
        return basic(bytes.toByteArray());
    }

    /** Returns the {@code Authorization} header value for HTTP Basic authentication. */
    public static String basic(String userAndPassword) {
        return basic(userAndPassword.getBytes(StandardCharsets.UTF_8));
    }

    private static String basic(byte[] userAndPassword) {
        return "Basic " + Base64.getEncoder().encodeToString(userAndPassword);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
