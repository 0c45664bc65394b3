package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.NodeState;
import io.pgbaton.monitor.adapter.postgres.NodeStateReader.Slow;
import io.pgbaton.monitor.adapter.postgres.ProbeQuery.Readable;
import io.pgbaton.monitor.domain.ProbeResult;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Probes one node over a connection that stays open between probes. If a probe finds the connection
 * broken, it reconnects immediately, so that a dead node is reported as refused by that probe and
 * not only by the next one. Used by a single thread.
 */
public final class NodeObserver implements AutoCloseable {

    private static final int DIALS = 3;
    private static final long FULL_EACH = Duration.ofSeconds(1).toNanos();

    private final NodeDialer dialer;
    private final NodeAddress address;
    private final Login login;
    private final Supplier<Instant> wall;
    private final LongSupplier nanos;
    private final Runnable onBreak;

    private volatile @Nullable Session session;
    private volatile boolean probing;
    private Slow slow = Slow.UNKNOWN;
    private long nextFull;
    private PreparedProbes prepared = new PreparedProbes();

    /**
     * Creates an observer without connecting.
     *
     * @param onBreak called when the open connection breaks between two probes; must not block
     */
    public NodeObserver(
            NodeDialer dialer,
            NodeAddress address,
            Login login,
            Supplier<Instant> wall,
            LongSupplier nanos,
            Runnable onBreak) {
        this.dialer = dialer;
        this.address = address;
        this.login = login;
        this.wall = wall;
        this.nanos = nanos;
        this.onBreak = onBreak;
    }

    /**
     * Probes the node once. Makes up to three attempts, in which each connect and each query takes
     * at most {@code timeout}.
     */
    public ProbeResult probe(Duration timeout) {
        probing = true;
        try {
            return dialing(timeout);
        } finally {
            probing = false;
            Session now = session;
            if (now != null && !now.isOpen()) {
                broken(now);
            }
        }
    }

    private ProbeResult dialing(Duration timeout) {
        NodeException last = null;
        for (int dial = 0; dial < DIALS; dial++) {
            try {
                return new ProbeResult.Answered(ask(open(timeout), timeout));
            } catch (NodeException e) {
                last = e;
                if (e.kind() != Kind.SQL) {
                    drop();
                }
                if (e.kind() != Kind.BROKEN) {
                    return ProbeResult.of(e);
                }
            }
        }
        return ProbeResult.of(
                last == null
                        ? new NodeException(Kind.BROKEN, null, address + " closed the connection")
                        : last);
    }

    private NodeState ask(Session to, Duration timeout) throws NodeException {
        try {
            return askOnce(to, timeout);
        } catch (NodeException e) {
            if (e.kind() != Kind.SQL) {
                throw e;
            }
            // The node was promoted during the query, or a table or privilege is gone. Retry with
            // the minimal query.
            slow = new Slow(slow.systemIdentifier(), slow.pendingRestart(), null, Readable.LEAST);
            return askOnce(to, timeout);
        }
    }

    private NodeState askOnce(Session to, Duration timeout) throws NodeException {
        boolean full = nanos.getAsLong() >= nextFull;
        Readable readable = slow.readable();
        Rows rows = prepared.execute(to, ProbeQuery.sql(readable, full), timeout);
        if (full) {
            slow = NodeStateReader.slowValues(rows);
            boolean gained = !slow.readable().equals(readable);
            nextFull = gained ? 0 : nanos.getAsLong() + FULL_EACH;
        }
        return NodeStateReader.state(rows, slow, wall.get());
    }

    private Session open(Duration timeout) throws NodeException {
        Session kept = session;
        if (kept != null && kept.isOpen()) {
            return kept;
        }
        slow = Slow.UNKNOWN;
        nextFull = 0;
        prepared = new PreparedProbes();
        Session fresh = dialer.connect(address, login, timeout);
        session = fresh;
        fresh.onClosed(() -> broken(fresh));
        return fresh;
    }

    private void broken(Session which) {
        if (session == which && !probing) {
            onBreak.run();
        }
    }

    private void drop() {
        Session old = session;
        session = null;
        if (old != null) {
            old.abort();
        }
    }

    @Override
    public void close() {
        Session old = session;
        session = null;
        if (old != null) {
            old.close();
        }
    }
}
