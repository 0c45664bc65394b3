package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.domain.ProbeResult;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to read a node's state, which may outlast the probe that began it. If the connection
 * is broken, the attempt reconnects immediately, so that it reports a dead node as refused. One
 * thread runs the attempt, and another may inspect or abandon it.
 */
final class ProbeAttempt {

    private static final int MAX_CONNECTS = 3;

    /** The timeout on an established connection, which its replacement normally ends earlier. */
    private static final Duration ESTABLISHED_LIMIT = Duration.ofHours(1);

    private final Connector connector;
    private final Clock clock;
    private final Duration statementLimit;
    private volatile @Nullable ProbeConnection connection;
    private volatile boolean needsLogin;
    private volatile boolean abandoned;
    private volatile long progressAt;

    /** Opens a new connection to the node. */
    @FunctionalInterface
    interface Connector {
        ProbeConnection connect() throws NodeException;
    }

    /**
     * @param kept the connection of the previous attempt, or null to open a new one
     * @param statementLimit the time after which an unanswered statement on a new connection ends
     *     the attempt, and after which an answer is too old to be reported
     */
    ProbeAttempt(
            @Nullable ProbeConnection kept,
            Connector connector,
            Clock clock,
            Duration statementLimit) {
        this.connection = kept;
        this.connector = connector;
        this.clock = clock;
        this.statementLimit = statementLimit;
        this.needsLogin = kept == null;
        this.progressAt = clock.awakeNanos();
    }

    /**
     * @param ping whether a ping suffices, if the established connection shows no change
     */
    ProbeResult run(boolean ping) {
        for (int dial = 1; ; dial++) {
            try {
                return ask(open(), ping);
            } catch (NodeException e) {
                if (e.kind() != Kind.SQL) {
                    abort();
                }
                if (e.kind() != Kind.BROKEN || dial == MAX_CONNECTS || abandoned) {
                    return ProbeResult.of(e);
                }
                recordProgress();
            }
        }
    }

    private ProbeResult ask(ProbeConnection open, boolean ping) throws NodeException {
        Duration limit = needsLogin ? statementLimit : ESTABLISHED_LIMIT;
        if (ping && !needsLogin) {
            ProbeResult unchanged = open.ping(limit, this::recordProgress);
            if (unchanged != null) {
                return unchanged;
            }
            recordProgress();
        }
        while (true) {
            ProbeResult.Answered answer = open.ask(limit, this::recordProgress);
            if (answer.latency().compareTo(statementLimit) <= 0) {
                return answer;
            }
            recordProgress();
        }
    }

    private ProbeConnection open() throws NodeException {
        ProbeConnection open = connection;
        if (open == null || !open.session().isOpen()) {
            needsLogin = true;
            open = connector.connect();
            connection = open;
            recordProgress();
        }
        if (abandoned) {
            throw new NodeException(Kind.BROKEN, null, "the probe was abandoned");
        }
        return open;
    }

    private void recordProgress() {
        progressAt = clock.awakeNanos();
    }

    /** Returns when the attempt began or the node last responded, by {@link Clock#awakeNanos}. */
    long progressAt() {
        return progressAt;
    }

    /** Returns whether the attempt uses a new connection, or is opening one. */
    boolean needsLogin() {
        return needsLogin;
    }

    /** Returns the connection that the next attempt can use, or null if there is none. */
    @Nullable ProbeConnection connection() {
        return connection;
    }

    /** Closes the attempt's connection, also if its login succeeds only later. */
    void abandon() {
        abandoned = true;
        abort();
    }

    private void abort() {
        ProbeConnection open = connection;
        connection = null;
        if (open != null) {
            open.session().abort();
        }
    }
}
