package io.pgbaton.monitor;

import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.adapter.postgres.Background;
import io.pgbaton.monitor.domain.Stalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A clock and a scheduler for a simulated monitor. Only one thread runs at a time, and time passes
 * only while the test's thread waits. All times are in milliseconds unless named otherwise.
 */
public final class VirtualTime implements Clock, Background {

    private static final long MILLI = 1_000_000;

    private final PriorityQueue<Sleeper> sleepers =
            new PriorityQueue<>(Comparator.comparingLong(Sleeper::until));
    private final Semaphore yielded = new Semaphore(0);
    private final Stalls stalls = new Stalls();
    private final long origin;
    private LongUnaryOperator nextRun = LongUnaryOperator.identity();
    private long nanos;
    private long nextTick;

    private record Sleeper(long until, Semaphore resumed) {}

    /**
     * @param origin the wall-clock time at which the monotonic clock is zero
     */
    public VirtualTime(long origin) {
        this.origin = origin;
    }

    /**
     * Stalls the monitor: work that is due at some time runs at the time that the function returns.
     */
    void stall(LongUnaryOperator function) {
        nextRun = function;
    }

    long millis() {
        return now().toEpochMilli();
    }

    /** Blocks a background task until the given wall-clock time. */
    void sleepUntil(long millis) {
        Sleeper sleeper = new Sleeper((millis - origin) * MILLI, new Semaphore(0));
        sleepers.add(sleeper);
        yielded.release();
        sleeper.resumed().acquireUninterruptibly();
    }

    /**
     * Runs the background tasks until the condition holds, or the monotonic clock reaches a time.
     */
    public void runUntil(long untilNanos, BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            long due = Math.min(untilNanos, nextTick);
            Sleeper first = sleepers.peek();
            // A timeout that expires during a stall may be noticed before an answer that has
            // arrived.
            boolean resume =
                    first != null
                            && first.until() <= due
                            && runnableAt(first.until()) <= untilNanos;
            nanos = Math.max(nanos, runnableAt(resume && first != null ? first.until() : due));
            if (resume) {
                sleepers.remove().resumed().release();
                yielded.acquireUninterruptibly();
            } else if (nanos >= untilNanos) {
                return;
            } else {
                stalls.tick(nanos);
                nextTick = nanos + Stalls.TICK.toNanos();
            }
        }
    }

    private long runnableAt(long dueNanos) {
        long millis = origin + dueNanos / MILLI;
        return dueNanos + (nextRun.applyAsLong(millis) - millis) * MILLI;
    }

    @Override
    public void start(Runnable task) {
        Thread.startVirtualThread(() -> {
            try {
                task.run();
            } finally {
                yielded.release();
            }
        });
        yielded.acquireUninterruptibly();
    }

    @Override
    public <T> @Nullable T poll(BlockingQueue<T> results, Duration timeout) {
        runUntil(nanos + timeout.toNanos(), () -> !results.isEmpty());
        return results.poll();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(origin).plusNanos(nanos);
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long stalledNanos() {
        return stalls.totalNanos(nanos);
    }

    @Override
    public boolean overloaded() {
        return stalls.overloaded(nanos);
    }
}
