package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.NodeAddress;
import java.time.Duration;

/** Opens sessions on nodes. Each session is a direct connection, never through a pooler. */
public interface NodeDialer {

    /**
     * Opens a session on a node.
     *
     * @param timeout the limit for TCP, authentication and startup together; a login that takes
     *     longer is closed, unless it is {@linkplain Login#resumable resumable}
     * @throws NodeException if the connection fails; its kind says how
     */
    Session connect(NodeAddress address, Login login, Duration timeout) throws NodeException;

    /**
     * Returns once the node's postmaster has accepted a new connection, which is not used any
     * further. By then the postmaster has processed any configuration reload that was requested
     * earlier [T13].
     *
     * @param login the login for implementations that can check this only by opening a full session
     * @throws NodeException if the connection fails; its kind says how
     */
    default void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        connect(address, login, timeout).abort();
    }
}
