package io.pgbaton.cli.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.connect.http.ServiceClient;
import io.pgbaton.connect.http.ServiceRefusal;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.requests.RequestFailedException.Kind;
import io.pgbaton.operations.status.ClusterStatus;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Calls a gateway's API. An error response is thrown as a {@link RequestFailedException} with the
 * gateway's explanation.
 */
public final class GatewayClient implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
    private static final int ATTEMPTS = 3;
    private static final long RETRY_MILLIS = 500;

    private final ServerAddress address;
    private final ServiceClient http;
    private final LongConsumer sleep;

    /**
     * Creates a client without opening a connection.
     *
     * @param address the gateway's URL, which may have a path if it is behind a proxy
     * @param sleep waits for the given number of milliseconds
     */
    public GatewayClient(ServerAddress address, HttpAccess access, LongConsumer sleep) {
        this.address = address;
        this.http = new ServiceClient(access, CONNECT_TIMEOUT);
        this.sleep = sleep;
    }

    /** Returns the named cluster, or else the only one that the login may see. */
    public String cluster(@Nullable String named) {
        if (named != null) {
            return named;
        }
        List<String> known = new ArrayList<>();
        get("clusters", JsonNode.class)
                .forEach(status -> known.add(status.path("cluster").asText()));
        if (known.size() != 1) {
            throw new CommandException(
                    known.isEmpty()
                            ? "the gateway at "
                                    + address
                                    + " has no cluster that this login may see"
                            : "the gateway has more than one cluster; select one with --cluster "
                                    + String.join("|", known));
        }
        return known.getFirst();
    }

    /** Returns a cluster's status. */
    public ClusterStatus status(String cluster) {
        return get("clusters/" + encode(cluster), ClusterStatus.class);
    }

    /** Sends a GET request for a path below {@code /api/v1/}. */
    public <T> T get(String path, Class<T> type) {
        return send(path, request -> request, type);
    }

    /** Posts an operation. All attempts have the same idempotency key, so it runs at most once. */
    <T> T post(String path, Object body, Class<T> type) {
        String key = UUID.randomUUID().toString();
        for (int attempt = 1; ; attempt++) {
            try {
                return send(
                        path,
                        request ->
                                request.header("Content-Type", "application/json")
                                        .header("Idempotency-Key", key)
                                        .POST(
                                                HttpRequest.BodyPublishers.ofString(
                                                        Json.write(body))),
                        type);
            } catch (RequestFailedException e) {
                if (e.kind() != Kind.UNAVAILABLE) {
                    throw e;
                }
                if (attempt == ATTEMPTS) {
                    throw new CommandException(
                            e.getMessage()
                                    + "; to see whether the request was accepted, run: pgbaton audit",
                            e);
                }
                sleep.accept(RETRY_MILLIS);
            }
        }
    }

    /** Encodes a path segment or a query value. */
    public static String encode(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private <T> T send(String path, UnaryOperator<HttpRequest.Builder> request, Class<T> type) {
        HttpResponse<byte[]> response;
        try {
            response =
                    http.send(
                                    address.withPath(
                                            address.rest().replaceFirst("/+$", "")
                                                    + "/api/v1/"
                                                    + path),
                                    request,
                                    RESPONSE_TIMEOUT)
                            .join();
        } catch (CompletionException e) {
            throw unreachable(Objects.requireNonNullElse(e.getCause(), e));
        }
        String body = new String(response.body(), StandardCharsets.UTF_8);
        if (response.statusCode() / 100 != 2) {
            throw refusal(response.statusCode(), body);
        }
        try {
            return Objects.requireNonNull(Json.read(body, type));
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    "cannot read the response of "
                            + address
                            + "; check that --gateway is the URL of a gateway, and that this command is not older than it",
                    e);
        }
    }

    private RuntimeException unreachable(Throwable cause) {
        String gateway = "the gateway at " + address + " ";
        return switch (cause) {
            case ServiceRefusal refusal ->
                    new CommandException(gateway + refusal.getMessage(), cause);
            case IllegalArgumentException _ ->
                    new CommandException("--gateway: the URL's path is invalid", cause);
            case ConnectException _ ->
                    new RequestFailedException(
                            Kind.UNAVAILABLE,
                            gateway + "is unreachable; start it, or correct --gateway");
            case TimeoutException _, HttpTimeoutException _ ->
                    new RequestFailedException(
                            Kind.UNAVAILABLE, gateway + "did not respond in time");
            default ->
                    new RequestFailedException(
                            Kind.UNAVAILABLE,
                            gateway
                                    + "closed the connection without a response; if it uses HTTPS, specify https://");
        };
    }

    private RequestFailedException refusal(int status, String body) {
        Kind kind =
                switch (status) {
                    case 404 -> Kind.NOT_FOUND;
                    case 409 -> Kind.CONFLICT;
                    default -> status >= 502 ? Kind.UNAVAILABLE : Kind.INVALID;
                };
        if (status == 401) {
            return new RequestFailedException(
                    kind,
                    "the gateway at "
                            + address
                            + " requires a valid token; specify its file with --http-token-file, and check that it has not expired or been revoked");
        }
        JsonNode detail =
                Json.readOr(body, JsonNode.class, Json.mapper().createObjectNode()).path("detail");
        return new RequestFailedException(
                kind,
                detail.isTextual()
                        ? detail.asText()
                        : "%s responded with HTTP status %d; check that --gateway is the URL of a running gateway"
                                .formatted(address, status));
    }

    @Override
    public void close() {
        http.close();
    }
}
