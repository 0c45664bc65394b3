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
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Fetches the observations of health-monitors with {@code GET /observations}. */
public final class MonitorClient implements AutoCloseable {

    /**
     * The default timeout. It is generous, because a process that has just started, or a machine
     * that is busy during an outage, responds slowly.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ServiceClient http;

    /**
     * A health-monitor's response.
     *
     * @param at the monitor's wall-clock time; null if it did not report one
     * @param news the monitor's count of the changes that it has observed; null if it did not
     *     report one
     * @param overloaded whether the monitor gets too little CPU time to report timeouts; null if it
     *     does not measure that
     * @param nodes its newest observation of each node
     * @param pools its newest observation of each pool
     */
    public record Answer(
            @Nullable Instant at,
            @Nullable Long news,
            @Nullable Boolean overloaded,
            List<NodeObserved> nodes,
            List<PoolObserved> pools) {

        /** Replaces lists that are missing from the JSON with empty ones. */
        public Answer {
            nodes = Objects.requireNonNullElse(nodes, List.of());
            pools = Objects.requireNonNullElse(pools, List.of());
        }
    }

    /**
     * Creates a client whose connect timeout equals the response timeout of {@link #fetch(List)}.
     */
    public MonitorClient(HttpAccess access) {
        this(access, PATIENCE);
    }

    /**
     * Creates a client without opening any connection.
     *
     * @param access the credentials and TLS settings for the monitors
     * @param connect the connect timeout
     */
    public MonitorClient(HttpAccess access, Duration connect) {
        this.http = new ServiceClient(access, connect);
    }

    /**
     * Asynchronously requests a monitor's current observations. An invalid address fails the future
     * like any other error.
     */
    public CompletableFuture<Answer> fetch(String address, Duration timeout) {
        return get(address, "/observations", timeout);
    }

    /**
     * Asynchronously requests a monitor's observations, to be sent as soon as its count of changes
     * exceeds {@code news}.
     */
    public CompletableFuture<Answer> fetchAfter(String address, long news, Duration timeout) {
        return get(address, "/observations?after=" + news, timeout);
    }

    /**
     * Queries all monitors in parallel, waiting at most 5 s for each.
     *
     * @return each monitor's report, by address, in the order given
     */
    public Map<String, MonitorReport> fetch(List<String> addresses) {
        Map<String, CompletableFuture<MonitorReport>> asked = new LinkedHashMap<>();
        addresses.forEach(address -> asked.put(address, report(address)));
        Map<String, MonitorReport> answered = new LinkedHashMap<>();
        asked.forEach((address, report) -> answered.put(address, report.join()));
        return answered;
    }

    private CompletableFuture<MonitorReport> report(String address) {
        return fetch(address, PATIENCE)
                .thenApply(answer -> new MonitorReport(answer.nodes(), answer.pools(), null))
                .exceptionally(e -> MonitorReport.unanswered(why(e)));
    }

    private CompletableFuture<Answer> get(String address, String path, Duration timeout) {
        return http.get(address, path, timeout).thenApply(MonitorClient::read);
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
            case TimeoutException t -> "did not respond within " + PATIENCE.toSeconds() + " s";
            case HttpTimeoutException t -> "did not respond within " + PATIENCE.toSeconds() + " s";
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
