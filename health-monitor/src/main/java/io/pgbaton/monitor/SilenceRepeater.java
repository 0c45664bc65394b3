package io.pgbaton.monitor;

import io.pgbaton.monitor.adapter.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the report of a silent node while its next probe is still unanswered. Coordinators
 * discard evidence after a second. With a long {@code pgbaton.probe.timeout} they would otherwise
 * have no evidence between two probes, and might never have it from a majority at the same time.
 * Thread-safe.
 */
final class SilenceRepeater implements PeriodicTask.Step {

    private static final Duration INTERVAL = Duration.ofMillis(400);

    /** The longest gap between two reports that makes repeating them unnecessary. */
    private static final Duration MAX_GAP = Duration.ofMillis(800);

    private final Clock clock;
    private @Nullable Runnable report;

    SilenceRepeater(Clock clock) {
        this.clock = clock;
    }

    static boolean neededWith(WatchSettings settings) {
        return settings.timeout().plus(settings.interval()).compareTo(MAX_GAP) > 0;
    }

    /** Runs this action periodically from now on. */
    synchronized void repeat(Runnable action) {
        report = action;
    }

    /** Stops the repetition. No repeated report is published after this method returns. */
    synchronized void stop() {
        report = null;
    }

    @Override
    public synchronized long run() {
        if (report != null) {
            report.run();
        }
        return clock.nanos() + INTERVAL.toNanos();
    }

    @Override
    public void end() {}
}
