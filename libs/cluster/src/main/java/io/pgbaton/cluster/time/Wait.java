package io.pgbaton.cluster.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Sleeps, polls and repeats. An interrupt ends every wait, and the thread keeps its interrupt
 * status. Instances are immutable.
 */
public final class Wait {

    private final Duration interval;
    private final LongSupplier nanoTime;
    private final LongConsumer sleep;

    /** One reading of what is being waited for. */
    @FunctionalInterface
    public interface Probe<T, E extends Exception> {
        T read() throws E;
    }

    private Wait(Duration interval, LongSupplier nanoTime, LongConsumer sleep) {
        this.interval = interval;
        this.nanoTime = nanoTime;
        this.sleep = sleep;
    }

    /** Returns a wait that pauses this long between two probes, by the monotonic clock. */
    public static Wait every(Duration interval) {
        return new Wait(interval, System::nanoTime, _ -> sleep(interval));
    }

    /**
     * Returns a wait with a clock that a test can control.
     *
     * @param sleep sleeps for a number of milliseconds
     */
    public static Wait every(Duration interval, InstantSource clock, LongConsumer sleep) {
        return new Wait(interval, () -> clock.millis() * 1_000_000, sleep);
    }

    /** Probes at least once, and returns whether the condition held before the timeout. */
    public <E extends Exception> boolean until(Duration timeout, Probe<Boolean, E> condition)
            throws E {
        return until(timeout, condition, Boolean::booleanValue);
    }

    /** Probes at least once, and returns the first acceptable reading, or else the last one. */
    public <T, E extends Exception> T until(
            Duration timeout, Probe<T, E> probe, Predicate<? super T> acceptable) throws E {
        long began = nanoTime.getAsLong();
        while (true) {
            T reading = probe.read();
            if (acceptable.test(reading)
                    || Duration.ofNanos(nanoTime.getAsLong() - began).compareTo(timeout) >= 0
                    || Thread.currentThread().isInterrupted()) {
                return reading;
            }
            sleep.accept(interval.toMillis());
        }
    }

    /** Runs the step again and again, with a pause after each run, until an interrupt. */
    public static void repeat(Duration pause, Runnable step) {
        while (!Thread.currentThread().isInterrupted()) {
            step.run();
            sleep(pause);
        }
    }

    /**
     * Pauses before a retry within a recovery step. Unlike a sleep, the pause ends early if the
     * thread was unparked, which is how the failover model skips it.
     */
    public static void beforeRetry(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    /** Sleeps, and returns false if the thread was interrupted. */
    public static boolean sleep(Duration time) {
        try {
            sleepOrThrow(time);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Sleeps, for a thread that ends by this exception. The interrupt status is then cleared. */
    public static void sleepOrThrow(Duration time) throws InterruptedException {
        Thread.sleep(time.isNegative() ? Duration.ZERO : time);
    }
}
