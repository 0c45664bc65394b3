package io.pgbaton.cluster.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The server that was identified as a node.
 *
 * @param host the host at which the server was identified; services use it until the server at the
 *     host of the cluster file is identified
 * @param server null until a server has answered at this address
 * @param proof how the server was identified, for operators
 * @param rejectedMicros the start time of a server that posed as this node while it was the
 *     primary; that server stays unidentified after the role has moved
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

    /** Returns this identity with a rejected server. */
    public NodeIdentity rejecting(ServerInstance other) {
        return new NodeIdentity(host, port, server, proof, at, other.startedMicros());
    }

    /** Returns whether both servers were reached by the same host, numeric address and port. */
    boolean isReachedLike(NodeIdentity other) {
        return host.equals(other.host)
                && port == other.port
                && server != null
                && other.server != null
                && server.peer().equals(other.server.peer());
    }

    /** Returns whether this server was rejected. */
    public boolean rejects(ServerInstance other) {
        return rejectedMicros != null && rejectedMicros == other.startedMicros();
    }
}
