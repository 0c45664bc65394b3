package io.pgbaton.connect.retry;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The delays between the retries of one activity. The limit doubles with each consecutive failure,
 * and each delay is random, between half of the limit and all of it, so that activities that failed
 * together do not retry together. Thread-safe.
 */
public final class Backoff {

    private final long first;
    private final long longest;
    private long limit;

    /**
     * @param first the limit after the first failure
     * @param longest the limit that is never exceeded, usually the activity's routine interval
     */
    public Backoff(Duration first, Duration longest) {
        this.longest = longest.toNanos();
        this.first = Math.min(first.toNanos(), this.longest);
        this.limit = this.first;
    }

    /** Records a failure, and returns the delay before the next attempt. */
    public synchronized Duration next() {
        long delay = ThreadLocalRandom.current().nextLong(limit / 2, limit + 1);
        limit = Math.min(limit * 2, longest);
        return Duration.ofNanos(delay);
    }

    /** Records a success, so that the next failure is retried soon again. */
    public synchronized void reset() {
        limit = first;
    }
}
