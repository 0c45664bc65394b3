package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.time.Wait;
import io.pgbaton.coordinator.adapter.MonitorDirectory.Monitor;
import io.pgbaton.operations.status.MonitorClient;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Long-polls each health-monitor ({@code GET /observations?after=}), so that the decider learns of
 * a change immediately. The monitor responds as soon as it has something new to report.
 */
public final class ObservationLongPoll implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ObservationLongPoll.class);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** A monitor keeps a long poll open for 2 s, and may then be as late as with any other poll. */
    private static final Duration TIMEOUT = ObservationPull.TIMEOUT.plusSeconds(2);

    /** The pause between two requests, so that a burst of changes arrives in one response. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(5);

    /**
     * The retry delay for a monitor that reports no update counter, or whose response could not be
     * processed.
     */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** A counter value that no monitor has, so that the monitor responds immediately. */
    private static final long NOTHING_KNOWN = -1;

    private final MonitorDirectory directory;
    private final BooleanSupplier wanted;
    private final ObservationPull.Sink sink;
    private final MonitorClient client;
    private final Duration timeout;
    private final Set<Monitor> asked = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile boolean closed;

    /**
     * Starts polling the monitors.
     *
     * @param client the HTTP client, which this object does not close
     * @param wanted whether the decider currently needs the updates
     * @param sink receives each response
     */
    public ObservationLongPoll(
            MonitorDirectory directory,
            MonitorClient client,
            BooleanSupplier wanted,
            ObservationPull.Sink sink) {
        this(directory, client, wanted, sink, TIMEOUT);
    }

    /**
     * Starts polling the monitors with a custom timeout.
     *
     * @param timeout the time after which an unanswered request counts as failed
     */
    ObservationLongPoll(
            MonitorDirectory directory,
            MonitorClient client,
            BooleanSupplier wanted,
            ObservationPull.Sink sink,
            Duration timeout) {
        this.directory = directory;
        this.client = client;
        this.wanted = wanted;
        this.sink = sink;
        this.timeout = timeout;
        this.thread = Thread.ofVirtual().name("news-poll").start(this::run);
    }

    private void run() {
        Wait.repeat(
                INTERVAL,
                () -> {
                    if (wanted.getAsBoolean()) {
                        for (Monitor monitor : directory.monitors()) {
                            if (asked.add(monitor)) {
                                ask(monitor, NOTHING_KNOWN);
                            }
                        }
                    }
                });
    }

    private void ask(Monitor monitor, long known) {
        long askedNanos = System.nanoTime();
        client.fetchAfter(monitor.address(), known, timeout)
                .whenComplete(
                        (answer, failure) -> handleResponse(monitor, askedNanos, answer, failure));
    }

    /**
     * Processes a response and schedules the next request. The monitor's clock in the response is
     * ignored: the request may have been sent long before, so the reading is too imprecise.
     */
    private void handleResponse(
            Monitor monitor,
            long askedNanos,
            MonitorClient.@Nullable Answer answer,
            @Nullable Throwable failure) {
        directory.logRejection(monitor, failure);
        if (answer == null || closed || !wanted.getAsBoolean()) {
            LOG.debugf(failure, "long poll of health-monitor ended vantage=%s", monitor.vantage());
            asked.remove(monitor);
            return;
        }
        Long changeCount = answer.news();
        try {
            sink.handleResponse(monitor.vantage(), null, askedNanos, answer);
        } catch (RuntimeException e) {
            LOG.errorf(e, "failed to process observations vantage=%s", monitor.vantage());
            changeCount = null;
        }
        if (changeCount == null) {
            after(RETRY_DELAY, () -> asked.remove(monitor));
        } else {
            long known = changeCount;
            after(BATCH_DELAY, () -> ask(monitor, known));
        }
    }

    private static void after(Duration time, Runnable next) {
        CompletableFuture.delayedExecutor(
                        time.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(next);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
