package io.pgbaton.connect.node;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one node (or pool console). One call at a time, and the next statement only
 * after the answer to the last, but for those that are given together. Thread-safe in so far as
 * calls are serialised.
 */
public interface Session extends AutoCloseable {

    /**
     * Sends one statement by the simple protocol and waits for its answer.
     *
     * @param timeout past it the connection is aborted, because a statement that was sent may still
     *     run: nothing is ever repeated on another session (I11)
     * @throws NodeException says how it failed; anything but {@link NodeException.Kind#SQL} means
     *     that this session is over
     */
    Rows query(String sql, Duration timeout) throws NodeException;

    /**
     * Sends several statements together, which are executed one after the other, each in a
     * transaction of its own. Whatever was sent may still run after a time-out. So on a node only
     * the first may change anything, and the others look at what came of it. A pool's console may
     * be given pauses alone: one that comes late is found by the next look at the pool.
     *
     * @return the answers, in order
     */
    default List<Rows> query(List<String> statements, Duration timeout) throws NodeException {
        List<Rows> answers = new ArrayList<>(statements.size());
        for (String sql : statements) {
            answers.add(query(sql, timeout));
        }
        return answers;
    }

    /** Called once, from a thread that must not block, as soon as the connection is gone. */
    void onClosed(Runnable action);

    boolean isOpen();

    /** The server's process id of it. */
    int backendPid();

    /** Returns the numeric address that the session is connected to; empty if unknown. */
    default String peerAddress() {
        return "";
    }

    /** When the server's certificate ends; null where it has shown none. */
    default @Nullable Instant certifiedUntil() {
        return null;
    }

    /** Closes without waiting for anything in flight: the socket is gone when this returns. */
    void abort();

    /**
     * Closes in good order, and waits for nothing: a server takes some milliseconds to end one. One
     * that takes long is aborted. Never throws.
     */
    @Override
    void close();
}
