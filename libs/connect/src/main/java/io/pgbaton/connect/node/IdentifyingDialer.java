package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.store.KnownServers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens sessions to identified servers only (docs/design/failover.md, I16). The check runs on the
 * session that is returned, so that session stays with the checked server even if the address later
 * points to another one. An address is not checked if the cluster file does not declare its name as
 * a node. Thread-safe.
 */
public final class IdentifyingDialer implements NodeDialer {

    private final NodeDialer dialer;
    private final Supplier<@Nullable KnownServers> servers;
    private final Consumer<String> onChange;

    /** The numeric address of the latest identified session to each address. */
    private final Map<NodeAddress, String> peers = new ConcurrentHashMap<>();

    /**
     * Creates a dialer that does not report server changes.
     *
     * @param servers supplies the identified servers, or null while servers are not identified
     */
    public IdentifyingDialer(NodeDialer dialer, Supplier<@Nullable KnownServers> servers) {
        this(dialer, servers, _ -> {});
    }

    /**
     * Creates a dialer that reports server changes.
     *
     * @param servers supplies the identified servers, or null while servers are not identified
     * @param onChange receives a node's name when a server other than the recorded one answers,
     *     which includes a restart; must not block
     */
    public IdentifyingDialer(
            NodeDialer dialer,
            Supplier<@Nullable KnownServers> servers,
            Consumer<String> onChange) {
        this.dialer = dialer;
        this.servers = servers;
        this.onChange = onChange;
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        Session session = dialer.connect(address, login, timeout);
        boolean accepted = false;
        try {
            KnownServers known = servers.get();
            if (known != null && known.declared().node(address.node()).isPresent()) {
                check(known, address, session, timeout);
            }
            if (!session.peerAddress().isEmpty()) {
                peers.put(address, session.peerAddress());
            }
            accepted = true;
            return session;
        } finally {
            if (!accepted) {
                session.close();
            }
        }
    }

    private void check(KnownServers known, NodeAddress address, Session session, Duration timeout)
            throws NodeException {
        String node = address.node();
        ServerFacts facts = ServerFactsQuery.read(session, timeout);
        if (!known.isRecorded(node, facts)) {
            onChange.accept(node);
        }
        Optional<String> objection = known.rejectionReason(node, facts);
        if (objection.isPresent()) {
            throw new NodeException(
                    NodeException.Kind.UNIDENTIFIED,
                    null,
                    address
                            + ": the server at this address is not identified as this node: "
                            + objection.get());
        }
    }

    /**
     * Pings the numeric address of the latest identified session, because a ping cannot itself
     * identify a server.
     */
    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        String peer = peers.getOrDefault(address, address.host());
        dialer.ping(new NodeAddress(address.node(), peer, address.port()), login, timeout);
    }
}
