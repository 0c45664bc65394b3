package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.adapter.postgres.NodeStateReader.Slow;
import io.pgbaton.monitor.adapter.postgres.ProbeQuery.Readable;
import io.pgbaton.monitor.domain.ProbeResult;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A session on which a node is probed. Used by one thread at a time. */
final class ProbeConnection {

    private static final long FULL_PROBE_NANOS = Duration.ofSeconds(1).toNanos();

    /** The same interval once the server has not reloaded its configuration for this long. */
    private static final long IDLE_FULL_PROBE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Session session;
    private final Clock clock;
    private final PreparedProbes prepared = new PreparedProbes();
    private Slow slow = Slow.UNKNOWN;
    private @Nullable String loaded;
    private long settledAt;
    private long lastFull;
    private long nextFull;

    ProbeConnection(Session session, Clock clock) {
        this.session = session;
        this.clock = clock;
    }

    Session session() {
        return session;
    }

    /**
     * Pings a primary, and returns null if it is no longer one or has reloaded its configuration.
     *
     * @param timeout the time after which an unanswered statement closes the session
     */
    ProbeResult.@Nullable Unchanged ping(Duration timeout, Runnable onProgress)
            throws NodeException {
        long sent = clock.awakeNanos();
        Rows rows =
                session.query(
                        prepared.prepare(session, ProbeQuery.PING, timeout, onProgress), timeout);
        return rows.isFalse(0, "recovering")
                        && Objects.equals(loaded, NodeStateReader.configurationLoadTime(rows))
                ? new ProbeResult.Unchanged(
                        Duration.ofNanos(Math.max(0, clock.awakeNanos() - sent)))
                : null;
    }

    /**
     * Reads the node's state.
     *
     * @param timeout the time after which an unanswered statement closes the session
     * @param onProgress called when the node has answered a statement, but another must follow
     */
    ProbeResult.Answered ask(Duration timeout, Runnable onProgress) throws NodeException {
        try {
            return askOnce(timeout, onProgress);
        } catch (NodeException e) {
            if (e.kind() != Kind.SQL) {
                throw e;
            }
            // The node was promoted during the query, or a table or privilege is gone. Retry with
            // the minimal query.
            slow =
                    new Slow(
                            slow.systemIdentifier(),
                            slow.pendingRestart(),
                            null,
                            null,
                            null,
                            Readable.NOTHING);
            nextFull = Math.min(nextFull, lastFull + FULL_PROBE_NANOS);
            onProgress.run();
            return askOnce(timeout, onProgress);
        }
    }

    private ProbeResult.Answered askOnce(Duration timeout, Runnable onProgress)
            throws NodeException {
        long began = clock.nanos();
        boolean full = began >= nextFull;
        Readable readable = slow.readable();
        String execute =
                prepared.prepare(session, ProbeQuery.sql(readable, full), timeout, onProgress);
        long sent = clock.nanos();
        long stalledBefore = clock.stalledNanos();
        Rows rows = session.query(execute, timeout);
        long stalled = clock.stalledNanos() - stalledBefore;
        long latency = Math.max(0, clock.nanos() - sent - stalled);
        String nowLoaded = NodeStateReader.configurationLoadTime(rows);
        if (nowLoaded == null || !nowLoaded.equals(loaded)) {
            loaded = nowLoaded;
            settledAt = began + IDLE_FULL_PROBE_NANOS;
            nextFull = Math.min(nextFull, lastFull + FULL_PROBE_NANOS);
        }
        if (full) {
            lastFull = began;
            slow = NodeStateReader.slowValues(rows);
            boolean gained = !slow.readable().equals(readable);
            nextFull =
                    gained
                            ? 0
                            : clock.nanos()
                                    + (began < settledAt
                                            ? FULL_PROBE_NANOS
                                            : IDLE_FULL_PROBE_NANOS);
        }
        return new ProbeResult.Answered(
                NodeStateReader.state(rows, slow, clock.now()),
                Duration.ofNanos(latency),
                Duration.ofNanos(stalled));
    }
}
