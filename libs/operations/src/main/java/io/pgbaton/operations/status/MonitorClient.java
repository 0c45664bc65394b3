package io.pgbaton.operations.status;

import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.connect.http.ServiceClient;
import io.pgbaton.connect.http.ServiceRefusal;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fetches the observations of health-monitors with {@code GET /observations}. */
public final class MonitorClient implements AutoCloseable {

    /**
     * The default timeout. It is generous, because a process that has just started, or a machine
     * that is busy during an outage, responds slowly.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ServiceClient http;

    /** The most busy clusters that a poll names, so that its URL stays short. */
    private static final int MAX_BUSY = 30;

    /**
     * The coordinator that polls. A monitor probes and publishes less for its idle clusters.
     *
     * @param busy its clusters that are not idle, and do not wait for their turn
     * @param turns whether clusters wait for their turn, so that only the busy ones need the full
     *     rate of probes, even if the others' primaries have failed
     */
    public record Poller(String coordinator, List<String> busy, boolean turns) {}

    /**
     * A health-monitor's response.
     *
     * @param at the monitor's wall-clock time; null if it did not report one
     * @param news the monitor's count of the changes that it has observed; null if it did not
     *     report one
     * @param sequence identifies this response in the next poll; null unless it answers a poll, or
     *     if the monitor always sends all observations
     * @param overloaded whether the monitor gets too little CPU time to report timeouts; null if it
     *     does not measure that
     * @param clusters the clusters to which the response is limited; null if it has all
     * @param nodes its newest observation of each node
     * @param pools its newest observation of each pool
     */
    public record Answer(
            @Nullable Instant at,
            @Nullable Long news,
            @Nullable Long sequence,
            @Nullable Boolean overloaded,
            @Nullable List<String> clusters,
            List<NodeObserved> nodes,
            List<PoolObserved> pools) {

        /** Replaces lists that are missing from the JSON with empty ones. */
        public Answer {
            nodes = Objects.requireNonNullElse(nodes, List.of());
            pools = Objects.requireNonNullElse(pools, List.of());
        }
    }

    /**
     * Creates a client without opening any connection. The connect timeout is long, because it
     * includes the TLS handshake, which a busy monitor could otherwise never finish.
     *
     * @param access the credentials and TLS settings for the monitors
     */
    public MonitorClient(HttpAccess access) {
        this.http = new ServiceClient(access, TIMEOUT);
    }

    /**
     * Asynchronously requests a monitor's current observations. An invalid address fails the future
     * like any other error.
     *
     * @param since the sequence of the previous response, whose observations of idle clusters need
     *     not be repeated; 0 if there is none
     */
    public CompletableFuture<Answer> fetch(
            String address, Duration timeout, Poller poller, long since) {
        List<String> busy = poller.busy().size() > MAX_BUSY ? List.of("*") : poller.busy();
        return get(
                address,
                timeout,
                Stream.concat(
                                Stream.of(
                                        parameter("coordinator", poller.coordinator()),
                                        "turns=" + poller.turns(),
                                        "since=" + since),
                                busy.stream().map(cluster -> parameter("busy", cluster)))
                        .toArray(String[]::new));
    }

    /**
     * Asynchronously requests a monitor's observations of the clusters that have changed, to be
     * sent as soon as its count of changes exceeds {@code changeCount}.
     */
    public CompletableFuture<Answer> fetchAfter(
            String address, long changeCount, Duration timeout) {
        return get(address, timeout, "after=" + changeCount, "changed=true");
    }

    /**
     * Queries all monitors in parallel, waiting at most 5 s for each.
     *
     * @return each monitor's report, by address, in the order given
     */
    public Map<String, MonitorReport> fetch(List<String> addresses) {
        return reports(addresses);
    }

    /** Queries all monitors like {@link #fetch(List)}, for one cluster. */
    public Map<String, MonitorReport> fetchCluster(List<String> addresses, String cluster) {
        return reports(addresses, parameter("cluster", cluster));
    }

    private Map<String, MonitorReport> reports(List<String> addresses, String... parameters) {
        Map<String, CompletableFuture<MonitorReport>> asked = new LinkedHashMap<>();
        addresses.forEach(address -> asked.put(address, report(address, parameters)));
        Map<String, MonitorReport> answered = new LinkedHashMap<>();
        asked.forEach((address, report) -> answered.put(address, report.join()));
        return answered;
    }

    private CompletableFuture<MonitorReport> report(String address, String... parameters) {
        return get(address, TIMEOUT, parameters)
                .thenApply(answer -> new MonitorReport(answer.nodes(), answer.pools(), null))
                .exceptionally(e -> MonitorReport.unanswered(why(e)));
    }

    private CompletableFuture<Answer> get(String address, Duration timeout, String... parameters) {
        String query = String.join("&", parameters);
        return http.get(address, "/observations" + (query.isEmpty() ? "" : "?" + query), timeout)
                .thenApply(MonitorClient::read);
    }

    private static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static Answer read(byte[] body) {
        try {
            return EventCodec.json().readValue(body, Answer.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String why(Throwable e) {
        Throwable cause =
                e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
        return switch (cause) {
            case ServiceRefusal refusal -> String.valueOf(refusal.getMessage());
            case UncheckedIOException u -> "returned a response that is not a list of observations";
            case TimeoutException t -> "did not respond within " + TIMEOUT.toSeconds() + " s";
            case HttpTimeoutException t -> "did not respond within " + TIMEOUT.toSeconds() + " s";
            case ConnectException c -> "refuses connections";
            case IOException io when io.getCause() instanceof EOFException ->
                    "closed the connection without a response; if it uses HTTPS, specify https://";
            default -> "did not respond (" + cause.getClass().getSimpleName() + ")";
        };
    }

    @Override
    public void close() {
        http.close();
    }
}
