package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.domain.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection of each kind open to each node in advance, because logging in takes longer
 * than most steps of a recovery. The kinds are control sessions (the lock is taken only when one is
 * used) and read-only sessions over the replication protocol. Checks that need a <em>fresh</em>
 * connection always get a new one. If a kept connection turns out to be broken, its first statement
 * is repeated on a new connection, so that statement must be read-only.
 *
 * <p>An instance serves one term. A successor terminates any control sessions that it leaves behind
 * (I11).
 */
public final class WarmDialer implements NodeDialer, AutoCloseable {

    /** Nothing waits for these logins, and a timeout would only cost another one. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofSeconds(8);

    private final NodeDialer dialer;
    private final Timers timers;
    private final Map<Kept, Backoff> retries = new ConcurrentHashMap<>();
    private final Map<Kept, Session> idle = new ConcurrentHashMap<>();
    private final Set<Kept> opening = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private record Kept(NodeAddress address, Login login) {}

    /**
     * @param nanoTime a monotonic clock
     */
    public WarmDialer(NodeDialer dialer, LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
        this.dialer = dialer;
    }

    /**
     * Keeps a connection for each of these logins to each of these nodes, and closes all other kept
     * connections. Never blocks or fails.
     */
    public void keep(List<NodeAddress> nodes, List<Login> logins) {
        idle.keySet().stream()
                .filter(kept -> !nodes.contains(kept.address()) || !logins.contains(kept.login()))
                .forEach(this::drop);
        nodes.forEach(node -> logins.forEach(login -> warm(node, login)));
    }

    /** Opens a connection in the background unless one is already kept. */
    void warm(NodeAddress address, Login login) {
        Kept kept = new Kept(address, login);
        Session known = idle.get(kept);
        if (closed
                || (known != null && known.isOpen())
                || !timers.isDue(kept)
                || !opening.add(kept)) {
            return;
        }
        Thread.ofVirtual().name("warm-" + address.node()).start(() -> open(kept));
    }

    private void open(Kept kept) {
        try {
            Session session = dialer.connect(kept.address(), kept.login(), TIMEOUT);
            retries.remove(kept);
            Session other = idle.put(kept, session);
            if (other != null) {
                other.abort();
            }
            if (closed) {
                drop(kept);
            }
        } catch (NodeException e) {
            // A failure is reported when the connection is needed. A server that is down is tried
            // again at once, because that is how a restarted one gets identified.
            if (e.kind() == NodeException.Kind.SILENT
                    || e.kind() == NodeException.Kind.UNIDENTIFIED) {
                timers.postpone(
                        kept,
                        retries.computeIfAbsent(kept, _ -> new Backoff(FIRST_RETRY, LAST_RETRY))
                                .next());
            }
        } finally {
            opening.remove(kept);
        }
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        Session kept = mayKeep(login) ? idle.remove(new Kept(address, login)) : null;
        if (kept == null || !kept.isOpen()) {
            return dialer.connect(address, login, timeout);
        }
        return new PreopenedSession(kept, () -> dialer.connect(address, login, timeout));
    }

    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        dialer.ping(address, login, timeout);
    }

    /** Returns whether an idle connection is kept for this address and login. */
    boolean hasIdleConnection(NodeAddress address, Login login) {
        return idle.containsKey(new Kept(address, login));
    }

    private static boolean mayKeep(Login login) {
        return login.replication()
                || login.applicationName().equals(ControlSession.APPLICATION_NAME);
    }

    private void drop(Kept kept) {
        @Nullable Session session = idle.remove(kept);
        if (session != null) {
            session.abort();
        }
    }

    @Override
    public void close() {
        closed = true;
        idle.keySet().forEach(this::drop);
    }
}
