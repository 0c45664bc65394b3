package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.tls.CertificateTerm;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session that was opened in advance. The connection may have died unnoticed: another control
 * session may have terminated it, or the host may have restarted during a network outage. If the
 * first statement finds the connection broken, the session reconnects once and repeats that
 * statement. The first statement must therefore be read-only (I11: a change is never repeated).
 */
final class PreopenedSession implements Session {

    private final Dial dial;
    private volatile Session current;
    private volatile boolean over;
    private boolean asked;

    /** Opens a new connection to the same node as the original session. */
    @FunctionalInterface
    interface Dial {
        Session again() throws NodeException;
    }

    PreopenedSession(Session kept, Dial dial) {
        this.current = kept;
        this.dial = dial;
    }

    @Override
    public Rows query(String sql, Duration timeout) throws NodeException {
        boolean first = !asked;
        asked = true;
        try {
            return current.query(sql, timeout);
        } catch (NodeException e) {
            if (!first || over || e.kind() != NodeException.Kind.BROKEN) {
                throw e;
            }
        }
        Session broken = current;
        current = dial.again();
        broken.abort();
        if (over) {
            current.abort();
        }
        return current.query(sql, timeout);
    }

    @Override
    public List<Rows> query(List<String> statements, Duration timeout) throws NodeException {
        return asked
                ? current.query(statements, timeout)
                : Session.super.query(statements, timeout);
    }

    @Override
    public void onClosed(Runnable action) {
        current.onClosed(action);
    }

    @Override
    public boolean isOpen() {
        return current.isOpen();
    }

    @Override
    public int backendPid() {
        return current.backendPid();
    }

    @Override
    public String peerAddress() {
        return current.peerAddress();
    }

    @Override
    public @Nullable CertificateTerm certificateTerm() {
        return current.certificateTerm();
    }

    @Override
    public void abort() {
        over = true;
        current.abort();
    }

    @Override
    public void close() {
        over = true;
        current.close();
    }
}
