package io.pgbaton.connect.etcd;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tracks when etcd last showed that it has a quorum. Any request that needs a leader shows that, so
 * a process that renews a lease needs no probes for it. Thread-safe.
 */
final class QuorumProof {

    private final LongSupplier nanoTime;

    /** The age from which a probe must renew the proof. Long leases are renewed more often. */
    private final long probeAfter;

    private volatile long provenAt;

    /**
     * @param nanoTime a monotonic clock
     */
    QuorumProof(EtcdTimings timings, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.probeAfter = timings.poll().multipliedBy(2).plus(timings.attempt()).toNanos();
        this.provenAt = nanoTime.getAsLong() - 2 * probeAfter - 1;
    }

    void renew() {
        provenAt = nanoTime.getAsLong();
    }

    boolean needsProbe() {
        return age() > probeAfter;
    }

    /**
     * Returns whether etcd counts as having a quorum. Until every member has failed, a probe that
     * is due gets time to succeed.
     *
     * @param allFailing whether the latest call to each member has failed
     * @param allowance extra time for the measured latency
     */
    boolean holds(boolean allFailing, Duration allowance) {
        return age() - allowance.toNanos() <= (allFailing ? 1 : 2) * probeAfter;
    }

    private long age() {
        return nanoTime.getAsLong() - provenAt;
    }
}
