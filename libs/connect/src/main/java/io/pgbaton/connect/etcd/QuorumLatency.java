package io.pgbaton.connect.etcd;

import java.time.Duration;
import java.util.Arrays;

/**
 * Tracks how long a quorum read through one etcd member currently takes, whether because of
 * distance or load. The estimate is the second longest of the last five probes, so a single slow
 * response does not count. Thread-safe.
 */
final class QuorumLatency {

    private final long[] newest = new long[5];
    private int next;
    private int count;

    /** Records the response time of a probe. */
    synchronized void addSample(Duration time) {
        newest[next] = time.toNanos();
        next = (next + 1) % newest.length;
        count = Math.min(count + 1, newest.length);
    }

    /** Returns whether any probe has been answered yet. */
    synchronized boolean known() {
        return count > 0;
    }

    /** Returns the estimated latency, or zero while it is unknown. */
    synchronized Duration estimate() {
        long[] sorted = Arrays.stream(newest, 0, count).sorted().toArray();
        return known() ? Duration.ofNanos(sorted[Math.max(0, count - 2)]) : Duration.ZERO;
    }
}
