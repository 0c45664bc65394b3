package io.pgbaton.connect.node;

import io.pgbaton.cluster.tls.CertificateTerm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one node or to a pool's admin console. A statement is sent only after the
 * previous one has been answered, unless several are passed in one call. Thread-safe in the sense
 * that calls are serialized.
 */
public interface Session extends AutoCloseable {

    /**
     * Sends one statement using the simple query protocol, and waits for its result.
     *
     * @param timeout the time after which the connection is aborted; the statement may still run,
     *     so it is never retried in another session (I11)
     * @throws NodeException if the statement fails; any kind other than {@link
     *     NodeException.Kind#SQL} means that the session has ended
     */
    Rows query(String sql, Duration timeout) throws NodeException;

    /**
     * Sends several statements together. The server executes them in order, each in its own
     * transaction. Any of them may still run after a timeout. On a node, only the first may
     * therefore change anything, and the others must only read its effects. A pool's admin console
     * may be sent a batch of only {@code PAUSE} commands, because the next check of the pool
     * detects a pause that took effect late.
     *
     * @return the results, in order
     */
    default List<Rows> query(List<String> statements, Duration timeout) throws NodeException {
        List<Rows> answers = new ArrayList<>(statements.size());
        for (String sql : statements) {
            answers.add(query(sql, timeout));
        }
        return answers;
    }

    /**
     * Registers an action that runs once, as soon as the connection is closed. The action must not
     * block its thread.
     */
    void onClosed(Runnable action);

    boolean isOpen();

    /** Returns the process ID of this session's server backend. */
    int backendPid();

    /** Returns the numeric address that the session is connected to; empty if unknown. */
    default String peerAddress() {
        return "";
    }

    /**
     * Returns the expiry time of the server's certificate, or null if the server presented none.
     */
    default @Nullable CertificateTerm certificateTerm() {
        return null;
    }

    /**
     * Closes the connection without waiting for statements in flight. The socket is closed when
     * this method returns.
     */
    void abort();

    /**
     * Closes the session gracefully, without waiting for the few milliseconds that the server needs
     * to end it. If closing takes too long, the connection is aborted. Never throws.
     */
    @Override
    void close();
}
