package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.Session;

/**
 * A base class for wrappers of a session. It delegates everything except queries, which subclasses
 * implement.
 */
abstract class RelayedSession implements Session {

    final Session session;

    RelayedSession(Session session) {
        this.session = session;
    }

    @Override
    public void onClosed(Runnable action) {
        session.onClosed(action);
    }

    @Override
    public boolean isOpen() {
        return session.isOpen();
    }

    @Override
    public int backendPid() {
        return session.backendPid();
    }

    @Override
    public void abort() {
        session.abort();
    }

    @Override
    public void close() {
        session.close();
    }
}
