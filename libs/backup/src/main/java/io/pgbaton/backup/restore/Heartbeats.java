package io.pgbaton.backup.restore;

import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads the heartbeat rows that each health-monitor writes once a second. They show how old a
 * restored copy is.
 */
public final class Heartbeats {

    /** Selects the time of the newest heartbeat, in ISO 8601 format and UTC. */
    static final String NEWEST =
            "select to_char(max(at) at time zone 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"') from"
                    + " pgbaton.heartbeat";

    private Heartbeats() {}

    /**
     * Returns the time of a node's newest heartbeat, or empty if the node has none or does not
     * respond.
     */
    public static Optional<Instant> newest(
            NodeDialer dialer, ClusterSpec spec, String node, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(), PrimaryServer.login(spec), timeout)) {
            return Optional.ofNullable(session.query(NEWEST, timeout).single()).map(Instant::parse);
        } catch (NodeException e) {
            return Optional.empty();
        }
    }
}
