package io.pgbaton.coordinator.recovery;

import java.time.Duration;

/** A time on the monotonic clock by which a sequence of steps must have ended. */
public record Deadline(long nanos) {

    public static Deadline after(Duration bound) {
        return new Deadline(System.nanoTime() + bound.toNanos());
    }

    public boolean passed() {
        return remainingNanos() < 0;
    }

    /** Returns the remaining time, which is negative once the deadline has passed. */
    public long remainingNanos() {
        return nanos - System.nanoTime();
    }

    /** Returns a poller that checks a condition until this deadline, and at least once. */
    public Poll poll() {
        return Poll.within(Duration.ofNanos(remainingNanos()));
    }
}
