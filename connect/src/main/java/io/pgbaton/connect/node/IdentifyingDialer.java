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
 * Opens sessions to identified servers only (docs/failover.md, I16). The check runs on the session
 * that is returned, so an address that changes its meaning later cannot redirect that session.
 * Addresses with a name that the cluster file does not declare as a node are not checked.
 * Thread-safe.
 */
public final class IdentifyingDialer implements NodeDialer {

    private final NodeDialer dialer;
    private final Supplier<@Nullable KnownServers> servers;
    private final Consumer<String> onChange;

    /** The numeric address of the latest identified session to each address. */
    private final Map<NodeAddress, String> peers = new ConcurrentHashMap<>();

    /**
     * @param servers supplies null while servers are not identified
     */
    public IdentifyingDialer(NodeDialer dialer, Supplier<@Nullable KnownServers> servers) {
        this(dialer, servers, _ -> {});
    }

    /**
     * @param servers supplies null while servers are not identified
     * @param onChange receives a node's name when another server than the recorded one answers,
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
        Optional<String> objection = known.objection(node, facts);
        if (objection.isPresent()) {
            throw new NodeException(
                    NodeException.Kind.UNIDENTIFIED,
                    null,
                    address + ": an unidentified server answers: " + objection.get());
        }
    }

    /** A ping cannot identify a server, so it goes to where the latest identified session went. */
    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        String peer = peers.getOrDefault(address, address.host());
        dialer.ping(new NodeAddress(address.node(), peer, address.port()), login, timeout);
    }
}
