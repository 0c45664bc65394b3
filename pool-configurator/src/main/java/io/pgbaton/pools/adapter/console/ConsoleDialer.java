package io.pgbaton.pools.adapter.console;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/** Opens sessions on one PgBouncer's admin console. */
record ConsoleDialer(NodeDialer nodes, NodeAddress address, Login login) {

    /**
     * The connection timeout. It is generous because the first SCRAM exchange is slow in a newly
     * started JVM.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    Session dial() throws NodeException {
        return nodes.connect(address, login.resumable("console"), CONNECT_TIMEOUT);
    }

    /**
     * Returns whether PgBouncer refuses new connections. This is how a shutdown is detected:
     * PgBouncer stops listening, but keeps existing connections open until their clients
     * disconnect. PgBouncer does not log the ping.
     */
    boolean refused() {
        try {
            nodes.ping(address, login, CONNECT_TIMEOUT);
            return false;
        } catch (NodeException e) {
            return e.kind() == NodeException.Kind.REFUSED;
        }
    }
}
