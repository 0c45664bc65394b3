package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.NodeAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number of logins that routine checks have in progress, in all and to each host.
 * Failure detection and recoveries must not use it, because they would wait for the checks.
 * Thread-safe.
 */
public final class LoginLimit {

    private static final int MAX_TOTAL = 4;

    /** Lower than the total, so that one host that does not respond cannot block all checks. */
    private static final int PER_HOST = 2;

    private final Duration maxWait;
    private final Semaphore all = new Semaphore(MAX_TOTAL, true);
    private final Map<String, Semaphore> byHost = new ConcurrentHashMap<>();

    /**
     * @param timeout how long a login waits for its turn, in addition to its own timeout
     */
    public LoginLimit(Duration timeout) {
        this.maxWait = timeout;
    }

    /** Returns a dialer whose logins wait for their turn. Open sessions and pings do not count. */
    public NodeDialer limiting(NodeDialer dialer) {
        return new NodeDialer() {
            @Override
            public Session connect(NodeAddress address, Login login, Duration timeout)
                    throws NodeException {
                long deadline = System.nanoTime() + maxWait.toNanos();
                Semaphore host =
                        byHost.computeIfAbsent(address.host(), _ -> new Semaphore(PER_HOST, true));
                acquire(host, address, deadline);
                try {
                    acquire(all, address, deadline);
                    try {
                        return dialer.connect(address, login, timeout);
                    } finally {
                        all.release();
                    }
                } finally {
                    host.release();
                }
            }

            @Override
            public void ping(NodeAddress address, Login login, Duration timeout)
                    throws NodeException {
                dialer.ping(address, login, timeout);
            }
        };
    }

    private static void acquire(Semaphore turns, NodeAddress address, long deadline)
            throws NodeException {
        try {
            if (turns.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new NodeException(
                NodeException.Kind.SILENT,
                null,
                address + " was not checked, because too many other logins were in progress");
    }
}
