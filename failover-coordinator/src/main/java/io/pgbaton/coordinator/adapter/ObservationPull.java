package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.adapter.MonitorDirectory.Monitor;
import io.pgbaton.operations.status.MonitorClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Polls each vantage that has no fresh observations ({@code GET /observations}), at the addresses
 * that its monitors registered in etcd. The response includes the monitor's clock, which
 * establishes the age of each observation.
 */
public final class ObservationPull implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ObservationPull.class);
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** A timeout closes the connection, and a new one costs a starved monitor a TLS handshake. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The clock in a later response is too imprecise: it would make fresh observations seem old.
     */
    private static final Duration MAX_RESPONSE_TIME = Duration.ofMillis(500);

    private final MonitorDirectory directory;
    private final BooleanSupplier deciding;
    private final Predicate<String> wanted;
    private final Function<String, MonitorClient.Poller> poller;
    private final Sink sink;
    private final MonitorClient client;
    private final Map<String, Long> notBefore = new ConcurrentHashMap<>();
    private final Map<String, Backoff> retries = new ConcurrentHashMap<>();
    private final Map<String, Long> sequences = new ConcurrentHashMap<>();
    private final Thread thread;

    /** Receives the monitors' responses. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Processes one response of a monitor.
         *
         * @param clock the monitor's wall clock at the time of the response, or null if unknown
         * @param askedNanos {@link System#nanoTime} before the request was sent
         */
        void handleResponse(
                String vantage,
                @Nullable Instant clock,
                long askedNanos,
                MonitorClient.Answer answer);
    }

    /**
     * Starts polling the vantages.
     *
     * @param client the HTTP client, which this object does not close
     * @param deciding whether this coordinator is the decider of any cluster
     * @param wanted whether a vantage should be polled now
     * @param poller describes this coordinator to the monitor of a vantage
     * @param sink receives each response
     */
    public ObservationPull(
            MonitorDirectory directory,
            MonitorClient client,
            BooleanSupplier deciding,
            Predicate<String> wanted,
            Function<String, MonitorClient.Poller> poller,
            Sink sink) {
        this.poller = poller;
        this.directory = directory;
        this.deciding = deciding;
        this.client = client;
        this.wanted = wanted;
        this.sink = sink;
        this.thread =
                Thread.ofVirtual()
                        .name("observation-pull")
                        .start(() -> MainLoops.shared().watch(this::run));
    }

    private void run(Runnable advance) {
        Wait.repeat(
                INTERVAL,
                () -> {
                    advance.run();
                    if (deciding.getAsBoolean()) {
                        for (Monitor monitor : directory.monitors()) {
                            if (wanted.test(monitor.vantage())) {
                                pollAsync(monitor);
                            }
                        }
                    }
                    directory.resolveHosts();
                });
    }

    /**
     * Polls one monitor asynchronously, unless a request to it is outstanding or has just failed.
     */
    private void pollAsync(Monitor monitor) {
        long asked = System.nanoTime();
        Long after = notBefore.get(monitor.address());
        if (after != null && asked - after < 0) {
            return;
        }
        notBefore.put(monitor.address(), asked + TIMEOUT.plus(RETRY_DELAY).toNanos());
        client.fetch(
                        monitor.address(),
                        TIMEOUT,
                        poller.apply(monitor.vantage()),
                        sequences.getOrDefault(monitor.address(), 0L))
                .whenComplete((answer, failure) -> {
                    directory.logRejection(monitor, failure);
                    if (answer != null) {
                        sequences.compute(monitor.address(), (_, _) -> answer.sequence());
                        notBefore.remove(monitor.address());
                        retries.remove(monitor.address());
                        boolean prompt = System.nanoTime() - asked <= MAX_RESPONSE_TIME.toNanos();
                        sink.handleResponse(
                                monitor.vantage(), prompt ? answer.at() : null, asked, answer);
                    } else {
                        LOG.debugf(
                                failure,
                                "health-monitor did not respond vantage=%s",
                                monitor.vantage());
                        Backoff retry =
                                retries.computeIfAbsent(
                                        monitor.address(),
                                        _ -> new Backoff(RETRY_DELAY, MAX_PAUSE));
                        notBefore.put(
                                monitor.address(), System.nanoTime() + retry.next().toNanos());
                    }
                });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
