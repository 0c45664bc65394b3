package io.pgbaton.monitor;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out the logins to a server that is not identified as its node, and repeats the error in
 * between. Such a server keeps no session, so each probe would cost a login, and these logins can
 * starve the decider that has yet to identify the server. The primary is exempt, because a repeated
 * error must not count towards a failover. Thread-safe.
 */
final class UnidentifiedBackoff implements NodeDialer {

    private static final Duration FIRST_DELAY = Duration.ofMillis(250);
    private static final Duration MAX_DELAY = Duration.ofSeconds(4);

    private final NodeDialer dialer;
    private final Supplier<? extends @Nullable Object> identities;
    private final Predicate<String> isPrimary;
    private final LongSupplier nanoTime;
    private final Map<String, Rejection> rejections = new ConcurrentHashMap<>();

    private record Rejection(
            NodeAddress address,
            NodeException error,
            @Nullable Object identities,
            long until,
            Backoff backoff) {}

    /**
     * @param identities supplies the recorded identities; any change of them ends the delay
     * @param nanoTime a monotonic clock
     */
    UnidentifiedBackoff(
            NodeDialer dialer,
            Supplier<? extends @Nullable Object> identities,
            Predicate<String> isPrimary,
            LongSupplier nanoTime) {
        this.isPrimary = isPrimary;
        this.dialer = dialer;
        this.identities = identities;
        this.nanoTime = nanoTime;
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        Object known = identities.get();
        Rejection last = rejections.get(address.node());
        if (last != null
                && !isPrimary.test(address.node())
                && address.equals(last.address())
                && nanoTime.getAsLong() - last.until() < 0
                && Objects.equals(known, last.identities())) {
            throw last.error();
        }
        try {
            Session session = dialer.connect(address, login, timeout);
            rejections.remove(address.node());
            return session;
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.UNIDENTIFIED) {
                Backoff backoff =
                        last == null ? new Backoff(FIRST_DELAY, MAX_DELAY) : last.backoff();
                long until = nanoTime.getAsLong() + backoff.next().toNanos();
                rejections.put(address.node(), new Rejection(address, e, known, until, backoff));
            } else {
                rejections.remove(address.node());
            }
            throw e;
        }
    }

    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        dialer.ping(address, login, timeout);
    }
}
