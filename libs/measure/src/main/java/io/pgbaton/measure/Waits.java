package io.pgbaton.measure;

import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The waits of one measurement, which an interrupt ends. Only {@link #interrupt} may be called from
 * other threads.
 */
final class Waits {

    private static final Duration POLL = Duration.ofMillis(50);

    private volatile boolean interrupted;

    /** Makes the current and every later {@link #sleep} abort the measurement. */
    void interrupt() {
        interrupted = true;
    }

    boolean interrupted() {
        return interrupted;
    }

    /** Polls the condition, and returns whether it became true before the timeout. */
    boolean await(Duration timeout, BooleanSupplier condition) {
        return Wait.every(POLL)
                .until(
                        timeout,
                        () -> {
                            boolean met = condition.getAsBoolean();
                            if (!met) {
                                sleep(Duration.ZERO);
                            }
                            return met;
                        });
    }

    static boolean elapsed(long beganNanos, Duration timeout) {
        return Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(timeout) > 0;
    }

    /**
     * Sleeps, then aborts the measurement if it was interrupted. An interrupt takes effect only
     * here, never during a statement, which might keep running on the server.
     */
    void sleep(Duration span) {
        sleepIgnoringInterrupt(span);
        if (interrupted) {
            throw new MeasurementException("interrupted");
        }
    }

    /** Sleeps without aborting the measurement, for the cleanup after an interrupt. */
    void sleepIgnoringInterrupt(Duration span) {
        if (!Wait.sleep(span)) {
            // The cleanup must not be interrupted.
            Thread.interrupted();
            interrupt();
        }
    }
}
