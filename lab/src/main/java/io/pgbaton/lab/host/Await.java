package io.pgbaton.lab.host;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls a condition at a short interval. On timeout, the error names what was awaited. */
public final class Await {
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private Await() {}

    /**
     * Blocks until the condition is true.
     *
     * @throws LabFailure if it is not true within {@code timeout}
     */
    public static void until(String what, Duration timeout, BooleanSupplier condition) {
        until(what, timeout, INTERVAL, condition);
    }

    /** Works like {@link #until(String, Duration, BooleanSupplier)}, with a given poll interval. */
    public static void until(
            String what, Duration timeout, Duration interval, BooleanSupplier condition) {
        until(() -> what, timeout, interval, condition);
    }

    /**
     * Works like {@link #until(String, Duration, Duration, BooleanSupplier)}, but computes the
     * description on failure, so that it can include the last observed state.
     */
    public static void until(
            Supplier<String> what, Duration timeout, Duration interval, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new LabFailure(
                        "timed out after %d s waiting for %s"
                                .formatted(timeout.toSeconds(), what.get()),
                        "Check whether this machine is overloaded, and see the logs.");
            }
            LockSupport.parkNanos(interval.toNanos());
            if (Thread.currentThread().isInterrupted()) {
                throw new LabFailure(
                        "interrupted while waiting for " + what.get(), "Run it again.");
            }
        }
    }
}
