package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.cluster.tls.UnusablePem;
import io.pgbaton.connect.http.BoundedHttp;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP client for Patroni's REST API. */
public final class PatroniHttp implements PatroniApi {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The timeout of a switchover request. Patroni responds once there is a new leader, at the
     * latest after its {@code ttl}.
     */
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofSeconds(45);

    private static final int MAX_LENGTH = 300;

    private final TlsFiles tls;
    private final Duration timeout;

    /** Creates the client without opening a connection. */
    public PatroniHttp(TlsFiles tls) {
        this(tls, SWITCHOVER_TIMEOUT);
    }

    PatroniHttp(TlsFiles tls, Duration timeout) {
        this.tls = tls;
        this.timeout = timeout;
    }

    @Override
    public Answer switchover(
            ServerAddress api, ClusterSpec.@Nullable Role login, String from, String to) {
        String wish = Json.write(Map.of("leader", from, "candidate", to));
        // Use a new client for each request: requests are rare, and the certificates may have
        // been replaced since the last one.
        try (BoundedHttp http = new BoundedHttp(tls.context(), CONNECT_TIMEOUT)) {
            String authorization = login == null ? null : basic(login);
            return answer(
                    api,
                    http.send(
                                    api.withPath("/switchover"),
                                    request -> request(request, authorization, wish),
                                    timeout)
                            .get());
        } catch (UnusablePasswordFile | UnusablePem e) {
            return new Answer.Refused(String.valueOf(e.getMessage()));
        } catch (ExecutionException e) {
            return classifyFailure(api, e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer.Unknown("interrupted");
        }
    }

    @Override
    public boolean isReachable(ServerAddress api) {
        try (BoundedHttp http = new BoundedHttp(tls.context(), CONNECT_TIMEOUT)) {
            http.send(api.withPath("/liveness"), request -> request, CONNECT_TIMEOUT).get();
            return true;
        } catch (UnusablePem | ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static HttpRequest.Builder request(
            HttpRequest.Builder request, @Nullable String authorization, String wish) {
        if (authorization != null) {
            request.setHeader("Authorization", authorization);
        }
        return request.header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(wish));
    }

    /**
     * Classifies a failed request. If no connection was established, nothing was sent and the
     * request counts as refused. After any later failure, Patroni may have accepted it.
     */
    static Answer classifyFailure(ServerAddress api, Throwable failure) {
        return switch (failure) {
            case ConnectException refused ->
                    new Answer.Refused("Patroni's API at " + api + " refuses connections");
            case HttpConnectTimeoutException silent ->
                    new Answer.Refused(
                            "connection to Patroni's API at %s timed out: check whether a firewall drops the traffic"
                                    .formatted(api));
            case SSLHandshakeException untrusted -> {
                String flaw = CertificateFlaw.describe(untrusted);
                String reported = flaw == null ? "is not trusted (" + untrusted + ")" : flaw;
                yield new Answer.Refused(
                        "Patroni's API at %s %s: correct spec.patroni.authority, or spec.patroni.certificate and key, in the cluster file"
                                .formatted(api, reported));
            }
            default -> new Answer.Unknown(api + " did not respond: " + failure);
        };
    }

    private static Answer answer(ServerAddress api, HttpResponse<byte[]> response) {
        String output =
                new String(response.body(), StandardCharsets.UTF_8)
                        .strip()
                        .replaceAll("\\p{Cntrl}+", " ");
        String shown =
                output.length() > MAX_LENGTH ? output.substring(0, MAX_LENGTH) + "..." : output;
        return switch (response.statusCode()) {
            case 200, 202 -> new Answer.Taken();
            case 401 ->
                    new Answer.Refused(
                            "Patroni's API at %s requires valid credentials (%s): correct spec.patroni.api in the cluster file"
                                    .formatted(api, shown));
            case 403 ->
                    new Answer.Refused(
                            "Patroni's API at %s denies access to this host (%s): %s"
                                    .formatted(api, shown, forbiddenHint(output)));
            case 503 -> new Answer.Unknown("Patroni: " + shown);
            default -> new Answer.Refused("Patroni (" + response.statusCode() + "): " + shown);
        };
    }

    /**
     * Returns the remedy for HTTP 403, for which Patroni has two causes: the client certificate and
     * the allowlist (patroni/api.py, check_access).
     */
    private static String forbiddenHint(String output) {
        return output.contains("certificate")
                ? "set spec.patroni.certificate and key in the cluster file"
                : "add the coordinators' addresses to restapi.allowlist in Patroni's configuration";
    }

    private static String basic(ClusterSpec.Role login) {
        return BoundedHttp.basic(login.user() + ":" + PasswordFile.read(login.passwordFile()));
    }
}
