package io.pgbaton.connect.etcd;

import java.time.Duration;
import java.util.Arrays;

/**
 * How long a quorum read through one member currently takes, because of distance or load. It is the
 * second longest of the five newest probes, so a single late answer does not count. Thread-safe.
 */
final class QuorumLatency {

    private final long[] newest = new long[5];
    private int next;
    private int count;

    /** A probe was answered after so long. */
    synchronized void took(Duration time) {
        newest[next] = time.toNanos();
        next = (next + 1) % newest.length;
        count = Math.min(count + 1, newest.length);
    }

    /** Whether a probe has been answered yet. */
    synchronized boolean known() {
        return count > 0;
    }

    /** Zero while it is not known. */
    synchronized Duration time() {
        long[] sorted = Arrays.stream(newest, 0, count).sorted().toArray();
        return known() ? Duration.ofNanos(sorted[Math.max(0, count - 2)]) : Duration.ZERO;
    }
}
