package io.pgbaton.monitor.domain;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the monitor itself could not run, from the delays of a periodic tick. A tick
 * that is overdue already counts, so a thread that resumes before the ticking thread sees the stall
 * too. All times are on the monotonic clock. Thread-safe.
 */
public final class Stalls {

    /** The time between two ticks. A tick that is later than this again is a stall. */
    public static final Duration TICK = Duration.ofMillis(100);

    /** The monitor is overloaded if it was stalled for half of this period. */
    private static final long WINDOW = Duration.ofSeconds(5).toNanos();

    private final Deque<Stall> recent = new ArrayDeque<>();
    private @Nullable Long due;
    private long total;

    private record Stall(long from, long until) {}

    /** Records that the monitor is running. The next tick is due {@link #TICK} later. */
    public synchronized void tick(long now) {
        long stalled = ongoing(now);
        if (stalled > 0) {
            total += stalled;
            recent.addLast(new Stall(now - stalled, now));
        }
        recent.removeIf(stall -> stall.until() < now - WINDOW);
        due = now + TICK.toNanos();
    }

    /** Returns the total length of all stalls since the first tick. */
    public synchronized long totalNanos(long now) {
        return total + ongoing(now);
    }

    /** Returns whether the monitor was stalled for at least half of the last five seconds. */
    public synchronized boolean overloaded(long now) {
        long stalled = ongoing(now);
        for (Stall stall : recent) {
            stalled += Math.max(0, stall.until() - Math.max(stall.from(), now - WINDOW));
        }
        return stalled >= WINDOW / 2;
    }

    private long ongoing(long now) {
        long late = due == null ? 0 : now - due;
        return late > TICK.toNanos() ? late : 0;
    }
}
