package io.pgbaton.operations.identity;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.connect.node.NodeException;

/** An open, read-only session to a server that may or may not be identified. */
interface Server extends AutoCloseable {

    /** Opens a read-only session to the server at an address. */
    @FunctionalInterface
    interface Connector {
        Server open(NodeAddress address) throws NodeException;
    }

    /** Returns what the server reported when the session was opened. */
    ServerFacts facts();

    /** Reads the current replication state. */
    Replication replication() throws NodeException;

    @Override
    void close();
}
