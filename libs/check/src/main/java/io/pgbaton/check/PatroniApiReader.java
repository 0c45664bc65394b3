package io.pgbaton.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.connect.http.BoundedHttp;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Reads the cluster's state from Patroni's REST API, with GET requests only. */
final class PatroniApiReader {

    private static final int DEFAULT_PORT = 8008;

    /**
     * The default of {@code ttl}, from Patroni's manual ("Dynamic Configuration Settings"), like
     * the default lag below.
     */
    private static final long DEFAULT_TTL = 30;

    private static final long DEFAULT_LAG = 1 << 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The result of the first request to an API address.
     *
     * @param api the address, with the scheme that the API turned out to use
     * @param problem why the request failed; null if a member of this cluster responded
     * @param listening whether anything accepted the connection
     */
    private record Greeting(ServerAddress api, @Nullable String problem, boolean listening) {}

    private final BoundedHttp http;
    private final PatroniAccess access;
    private final ServerSnapshot server;
    private final Map<String, Boolean> guarded = new ConcurrentHashMap<>();

    private PatroniApiReader(BoundedHttp http, PatroniAccess access, ServerSnapshot server) {
        this.http = http;
        this.access = access;
        this.server = server;
    }

    /**
     * Finds Patroni's API and reads the cluster's state from it.
     *
     * @param snapshots the servers that Patroni may be running; at least one, and the primary
     *     first, because a standby cluster has its own Patroni
     */
    static PatroniManager read(List<ServerSnapshot> snapshots, PatroniAccess access) {
        String scheme = access.requiresTls() ? "https" : "http";
        List<ServerAddress> apis =
                access.url() != null
                        ? List.of(access.url())
                        : snapshots.stream()
                                .flatMap(PatroniApiReader::hosts)
                                .distinct()
                                .map(host ->
                                        new ServerAddress(scheme, null, host, DEFAULT_PORT, ""))
                                .toList();
        try (BoundedHttp http = new BoundedHttp(access.tls().context(), TIMEOUT)) {
            return new PatroniApiReader(http, access, snapshots.getFirst()).queryCluster(apis);
        }
    }

    /**
     * Returns the hosts on which to try the API. For a server reached by Unix socket these include
     * its standbys, because its own address is unknown and the API may not listen on loopback.
     */
    private static Stream<String> hosts(ServerSnapshot snapshot) {
        if (!UnixSockets.isDirectory(snapshot.address().host())) {
            return Stream.of(snapshot.address().host());
        }
        return Stream.concat(
                Stream.of("localhost"),
                snapshot.senders().stream()
                        .filter(ServerSnapshot.Sender::standby)
                        .flatMap(sender -> Stream.ofNullable(sender.address())));
    }

    /**
     * Reads the cluster's state from the first API that responds, and each member's state from that
     * member's own API.
     */
    private PatroniManager queryCluster(List<ServerAddress> apis) {
        List<Greeting> greetings =
                List.copyOf(
                        ReadOnlyQueries.mapConcurrently(
                                        apis, apis.size(), one -> recordMemberState(one, ""))
                                .values());
        Greeting best =
                Stream.concat(
                                greetings.stream().filter(one -> one.problem() == null),
                                greetings.stream().filter(Greeting::listening))
                        .findFirst()
                        .orElse(greetings.getFirst());
        if (best.problem() != null) {
            return unreadManager(best.api() + " " + best.problem());
        }
        try {
            JsonNode config = get(best.api(), "/config");
            PatroniState state = PatroniState.ofApi(get(best.api(), "/cluster"), config);
            return new PatroniManager(
                    server.clusterName(),
                    state,
                    queryMembers(state),
                    Map.copyOf(guarded),
                    config.path("ttl").asLong(DEFAULT_TTL),
                    config.path("maximum_lag_on_failover").asLong(DEFAULT_LAG));
        } catch (IOException e) {
            return unreadManager(best.api() + " " + e.getMessage());
        }
    }

    /**
     * Queries each remaining member's API, and returns the error for each one that does not
     * respond.
     */
    private Map<String, String> queryMembers(PatroniState state) {
        List<PatroniMember> rest =
                state.members().values().stream()
                        .filter(member -> !guarded.containsKey(member.name()))
                        .toList();
        Map<String, String> problems = new HashMap<>();
        ReadOnlyQueries.mapConcurrently(
                        rest,
                        rest.size() + 1,
                        member -> recordMemberState(member.api(), member.name()))
                .forEach((member, greeting) -> {
                    if (greeting.problem() != null) {
                        problems.put(member.name(), greeting.api() + " " + greeting.problem());
                    }
                });
        return problems;
    }

    /**
     * Records what a member reports about itself. An API that listens but does not answer HTTP is
     * tried with HTTPS.
     *
     * @param member the member's name, which older versions of Patroni do not report
     */
    private Greeting recordMemberState(ServerAddress api, String member) {
        try {
            JsonNode own = get(api, "/patroni");
            // A host may have members of several clusters.
            if (!own.path("database_system_identifier").asText().equals(server.system())) {
                return new Greeting(
                        api, "does not belong to this cluster; " + access.addressAdvice(api), true);
            }
            guarded.put(
                    own.path("patroni").path("name").asText(member),
                    !own.path("watchdog_failed").asBoolean());
            return new Greeting(api, null, true);
        } catch (IOException e) {
            Throwable cause = e.getCause();
            boolean listening =
                    !(cause instanceof ConnectException || cause instanceof HttpTimeoutException);
            if (listening && cause instanceof IOException && api.scheme().equals("http")) {
                ServerAddress https =
                        new ServerAddress("https", api.login(), api.host(), api.port(), api.rest());
                if (speaksTls(https)) {
                    return recordMemberState(https, member);
                }
            }
            return new Greeting(api, e.getMessage(), listening);
        }
    }

    private boolean speaksTls(ServerAddress https) {
        try {
            get(https, "/patroni");
            return true;
        } catch (IOException e) {
            return e.getCause() == null
                    || (e.getCause() instanceof SSLHandshakeException handshake
                            && CertificateFlaw.of(handshake).isPresent());
        }
    }

    private PatroniManager unreadManager(String why) {
        return new PatroniManager(
                server.clusterName(),
                null,
                Map.of(ReadinessFinding.CLUSTER, why),
                Map.of(),
                DEFAULT_TTL,
                DEFAULT_LAG);
    }

    /**
     * Sends a GET request to the API and parses the JSON response.
     *
     * @throws IOException if the request fails; it has a cause only if no HTTP response arrived
     */
    private JsonNode get(ServerAddress api, String path) throws IOException {
        HttpResponse<byte[]> answer;
        try {
            answer = http.send(api.withPath(path), request -> request, TIMEOUT).get();
        } catch (ExecutionException e) {
            throw new IOException(access.explain(api, e.getCause()), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("did not respond before the check was interrupted", e);
        }
        if (answer.statusCode() != 200) {
            throw new IOException(
                    "responds to %s with HTTP status %d; %s"
                            .formatted(
                                    path, answer.statusCode(), advice(api, answer.statusCode())));
        }
        try {
            return Json.mapper().readTree(answer.body());
        } catch (IOException _) {
            throw new IOException("is not Patroni's API; " + access.addressAdvice(api));
        }
    }

    private String advice(ServerAddress api, int status) {
        if (status == 401 || status == 403) {
            return api.login() == null
                    ? "if it requires a login, add user:password@ to the URL"
                    : "check the login in the URL";
        }
        return status >= 500
                ? "see Patroni's log: it may have lost its configuration store (DCS)"
                : access.addressAdvice(api);
    }
}
