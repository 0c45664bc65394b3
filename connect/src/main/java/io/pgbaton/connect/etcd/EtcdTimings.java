package io.pgbaton.connect.etcd;

import java.time.Duration;

/**
 * How long is waited for what. The measured latency ({@link QuorumLatency}) is added, so the limits
 * grow with distance and on a slow machine. The defaults suit members whose election timeout is
 * 500-1000 ms.
 *
 * @param attempt deadline of one call to one member, plus twice the latency
 * @param hedge a read that is unanswered for so long, plus the latency, is sent to the next member
 *     too
 * @param budget after this, plus twice the latency, a read, or a transaction that no member took,
 *     fails
 * @param pause after a failure before the same member is asked again; up to ten times as long for
 *     one that has failed for seconds
 * @param connect of a TCP connection
 * @param poll between two looks at the members' health
 * @param keepAlive HTTP/2 pings on a silent connection; gRPC allows no less than 10 s
 */
public record EtcdTimings(
        Duration attempt,
        Duration hedge,
        Duration budget,
        Duration pause,
        Duration connect,
        Duration poll,
        Duration keepAlive) {

    /** What {@link EtcdStore#connect} takes. */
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
