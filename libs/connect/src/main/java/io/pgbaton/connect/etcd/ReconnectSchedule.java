package io.pgbaton.connect.etcd;

import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;

/**
 * Decides when the connection to a failing etcd member is replaced. A member that accepts no TCP
 * connection is tried at a fixed interval, which costs little. One that accepts connections may
 * only be slow, or this process may be, and each further TLS handshake would add to that. Times are
 * from the monotonic clock. Not thread-safe.
 */
final class ReconnectSchedule {

    private static final long INTERVAL = Duration.ofSeconds(2).toNanos();

    private final Backoff handshakes = new Backoff(Duration.ofSeconds(8), Duration.ofSeconds(16));
    private long reconnectedAt;
    private long handshakeDelay;

    ReconnectSchedule(long now) {
        this.reconnectedAt = now;
    }

    /**
     * Returns whether a reconnect is due, and if so counts it.
     *
     * @param failingSince the time of the first failure after the member's latest response
     * @param connected whether a connection is open, or its handshake is in progress
     */
    boolean tryReconnect(long now, long failingSince, boolean connected) {
        boolean first = failingSince - reconnectedAt >= 0;
        long due =
                first
                        ? failingSince + INTERVAL
                        : reconnectedAt + (connected ? handshakeDelay : INTERVAL);
        if (now - due < 0) {
            return false;
        }
        if (first || !connected) {
            handshakes.reset();
        }
        reconnectedAt = now;
        handshakeDelay = handshakes.next().toNanos();
        return true;
    }
}
