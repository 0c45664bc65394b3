package io.pgbaton.pools.adapter.console;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A persistent console connection that is used only for {@code PAUSE}, of one database or of
 * several. PgBouncer does not respond to a pause while it waits for running transactions, and never
 * responds if another connection sends {@code RESUME} meanwhile (PgBouncer issue 715). Such a
 * connection is therefore closed, not reused.
 *
 * <p>PgBouncer accepts the next pause while one is waiting, so that all take effect at once. But it
 * sends a single response for several pauses, which proves nothing about any one of them.
 */
final class PauseConnection {

    private static final Logger LOG = Logger.getLogger(PauseConnection.class);

    private final ConsoleDialer dialer;
    private final Duration responseTimeout;
    private @Nullable Session session;
    private @Nullable CompletableFuture<@Nullable Void> inFlight;
    private boolean dialing;
    private boolean spent;
    private boolean closed;

    /**
     * Creates a pause connection without connecting yet.
     *
     * @param responseTimeout the time after which the wait for a response is abandoned; the pause
     *     itself stays in effect
     */
    PauseConnection(ConsoleDialer dialer, Duration responseTimeout) {
        this.dialer = dialer;
        this.responseTimeout = responseTimeout;
    }

    /**
     * Sends {@code PAUSE} for each database. The future completes when PgBouncer has responded, and
     * fails if it rejects a pause.
     */
    synchronized CompletableFuture<@Nullable Void> pause(List<String> databases) {
        abandonPause();
        CompletableFuture<@Nullable Void> answer = new CompletableFuture<>();
        inFlight = answer;
        Session open = spent ? null : session;
        Thread.ofVirtual().name("pause " + databases).start(() -> send(open, databases, answer));
        return answer;
    }

    /** Abandons a pause that is still waiting for its response, by closing the connection. */
    synchronized void abandonPause() {
        if (inFlight != null && !inFlight.isDone()) {
            drop();
        }
        inFlight = null;
    }

    /**
     * Returns whether the latest pause has been acknowledged and not abandoned since. Meaningful
     * only for a pause of a single database.
     */
    synchronized boolean pauseAcknowledged() {
        return inFlight != null && inFlight.isDone() && !inFlight.isCompletedExceptionally();
    }

    /**
     * Opens the connection in the background if there is none, or checks that it still responds.
     */
    synchronized void keepConnected() {
        boolean busy = inFlight != null && !inFlight.isDone();
        if (!busy && !dialing) {
            dialing = true;
            Thread.ofVirtual().name("warm pause connection").start(this::renew);
        }
    }

    /** Disconnects from the console. The next pause reconnects. */
    synchronized void disconnect() {
        drop();
    }

    /** Disconnects permanently. A connection that is still being opened is closed too. */
    synchronized void close() {
        closed = true;
        drop();
    }

    private void send(
            @Nullable Session open,
            List<String> databases,
            CompletableFuture<@Nullable Void> answer) {
        try {
            Session connection = open != null && open.isOpen() ? open : dialed();
            connection.query(
                    databases.stream().map(d -> "PAUSE " + ConsoleAnswers.quoted(d)).toList(),
                    responseTimeout);
            answer.complete(null);
        } catch (NodeException e) {
            if (databases.size() > 1) {
                retire();
            }
            if (ConsoleAnswers.alreadyPaused(e)) {
                answer.complete(null);
            } else {
                answer.completeExceptionally(e);
            }
        }
    }

    private void renew() {
        try {
            Session open = current();
            if (open == null || !open.isOpen()) {
                dialed();
            } else {
                open.query("SHOW VERSION", PgBouncerConsole.STATEMENT_TIMEOUT);
            }
        } catch (NodeException e) {
            LOG.debugf("PgBouncer console connection for PAUSE is down reason=%s", e.getMessage());
        } finally {
            warmed();
        }
    }

    /**
     * Makes the next pause use a new connection, because responses may still be pending on this
     * one. This connection is not closed yet, because PgBouncer would discard the commands that it
     * has not read.
     */
    private synchronized void retire() {
        spent = true;
    }

    private synchronized void warmed() {
        dialing = false;
    }

    private synchronized @Nullable Session current() {
        return spent ? null : session;
    }

    private Session dialed() throws NodeException {
        Session fresh = dialer.dial();
        keep(fresh);
        return fresh;
    }

    private synchronized void keep(Session fresh) {
        Session old = session;
        session = fresh;
        spent = false;
        if (old != null) {
            old.abort();
        }
        if (closed) {
            drop();
        }
    }

    private void drop() {
        Session old = session;
        session = null;
        if (old != null) {
            old.abort();
        }
    }
}
