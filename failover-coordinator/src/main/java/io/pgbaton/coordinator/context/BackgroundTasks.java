package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.domain.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Runs maintenance tasks on background threads, so that failure detection never waits for them.
 * Thread-safe.
 */
public final class BackgroundTasks implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(BackgroundTasks.class);

    private final Timers timers = new Timers(System::nanoTime);
    private final Map<String, Backoff> retries = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * Starts a task in the background, unless it is already running or has just finished.
     *
     * @param again the minimum time between the end of one run and the start of the next
     */
    public void runInBackground(String what, Duration again, Runnable work) {
        start(what, work, () -> again);
    }

    /**
     * Starts a task in the background like {@link #runInBackground}, and pauses longer after each
     * consecutive failure.
     *
     * @param work returns whether it succeeded
     */
    public void retryInBackground(
            String what, Duration first, Duration longest, BooleanSupplier work) {
        start(
                what,
                () -> {
                    if (work.getAsBoolean()) {
                        retries.remove(what);
                    }
                },
                () -> retries.computeIfAbsent(what, _ -> new Backoff(first, longest)).next());
    }

    private void start(String what, Runnable work, Supplier<Duration> pause) {
        if (closed || !timers.claimIfDue(what, Timers.FOREVER)) {
            return;
        }
        Thread.ofVirtual()
                .name("maintenance-" + what)
                .start(() -> {
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        LOG.debugf(
                                "maintenance task failed task=%s cause=%s",
                                what, Failures.reason(e, LOG));
                    } finally {
                        timers.postpone(what, pause.get());
                    }
                });
    }

    /**
     * Returns whether running tasks should continue, which is the case until this object is closed.
     */
    public boolean shouldContinue() {
        return !closed;
    }

    @Override
    public void close() {
        closed = true;
    }
}
