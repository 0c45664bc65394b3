package io.pgbaton.connect.etcd;

import java.time.Duration;

/**
 * The timeouts and intervals of the etcd client. The measured latency ({@link QuorumLatency}) is
 * added, so the limits grow with distance and on a slow machine. The defaults suit members with an
 * election timeout of 500-1000 ms.
 *
 * @param attempt the deadline of one call to one member; twice the latency is added
 * @param hedge the time after which an unanswered read is also sent to the next member; the latency
 *     is added
 * @param budget the time after which a read, or a transaction that no member accepted, fails; twice
 *     the latency is added
 * @param pause the delay before a failed member is retried; up to ten times as long for a member
 *     that has been failing for seconds
 * @param connect the timeout for opening a TCP connection
 * @param poll the interval between health checks of the members
 * @param keepAlive the interval between HTTP/2 pings on an idle connection; gRPC's minimum is 10 s
 */
public record EtcdTimings(
        Duration attempt,
        Duration hedge,
        Duration budget,
        Duration pause,
        Duration connect,
        Duration poll,
        Duration keepAlive) {

    /** Returns the timeouts that {@link EtcdStore#connect} uses by default. */
    public static EtcdTimings defaults() {
        return new EtcdTimings(
                Duration.ofMillis(150),
                Duration.ofMillis(40),
                Duration.ofMillis(1_000),
                Duration.ofMillis(20),
                Duration.ofMillis(300),
                Duration.ofMillis(1_000),
                Duration.ofSeconds(10));
    }
}
