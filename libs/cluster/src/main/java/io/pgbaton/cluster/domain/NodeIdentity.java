package io.pgbaton.cluster.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The server that was identified as a node.
 *
 * @param host the host at which the server was identified; services use it until the server at the
 *     host given in the cluster file is identified
 * @param server the identified server; null until a server has responded at this address
 * @param proof how the server was identified, as text for operators
 * @param rejectedMicros the start time of a server that posed as this node while the node was the
 *     primary; that server stays unidentified after a failover or switchover
 */
public record NodeIdentity(
        String host,
        int port,
        @Nullable ServerInstance server,
        String proof,
        Instant at,
        @Nullable Long rejectedMicros) {

    /** Creates an identity without a rejected server. */
    public NodeIdentity(
            String host, int port, @Nullable ServerInstance server, String proof, Instant at) {
        this(host, port, server, proof, at, null);
    }

    /** Returns a copy of this identity that records the given server as rejected. */
    public NodeIdentity withRejected(ServerInstance other) {
        return new NodeIdentity(host, port, server, proof, at, other.startedMicros());
    }

    /** Returns whether both servers were reached by the same host, numeric address and port. */
    boolean hasSameRoute(NodeIdentity other) {
        return host.equals(other.host)
                && port == other.port
                && server != null
                && other.server != null
                && server.peer().equals(other.server.peer());
    }

    /** Returns whether the given server is the one recorded as rejected. */
    public boolean rejects(ServerInstance other) {
        return rejectedMicros != null && rejectedMicros == other.startedMicros();
    }
}
