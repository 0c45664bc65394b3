package io.pgbaton.operations.identity;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.NodeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulated servers for {@link Identification}: the primary pg1 and the standbys pg2 and pg3 of
 * epoch 2, all identified, and whatever a test puts at an address. Each primary writes WAL whenever
 * time passes.
 */
final class Scene {

    static final Epoch EPOCH = new Epoch(2);
    static final int TIMELINE = 2;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    final Map<String, Simulated> byHost = new HashMap<>();
    final List<Simulated> running = new ArrayList<>();
    private final Map<String, Simulated> originals = new HashMap<>();
    private final Map<String, StartToken> tokens = new HashMap<>();
    private Identities identities = new Identities("7", Map.of());
    private ClusterSpec declared = ClusterFiles.orders("pg%d", "host-pg%d", "");
    private long clock;

    /** A simulated server process, from its start until it stops. */
    final class Simulated implements Server {

        final long started = ++clock;
        final String name;
        String socket;
        String token;
        String system = "7";
        int timeline = TIMELINE;
        boolean standby;
        boolean waitsForStandbys = true;
        Epoch promised = EPOCH;
        long position = 1_000_000;
        String slot;
        @Nullable Simulated upstream;

        Simulated(String name, String socket, String token) {
            this.name = name;
            this.socket = socket;
            this.token = token;
            this.slot = SlotNames.of(EPOCH, name);
            running.add(this);
        }

        /** Starts a server on a copy of this one's data directory, which lacks the newest WAL. */
        Simulated copy(long lacking) {
            Simulated copy = new Simulated(name, "elsewhere", token);
            copy.standby = standby;
            copy.position = position - lacking;
            return copy;
        }

        boolean streams() {
            return running.contains(this) && upstream != null && running.contains(upstream);
        }

        @Override
        public ServerFacts facts() {
            return new ServerFacts(
                    new ServerInstance(started, socket, socket, token),
                    system,
                    standby,
                    standby ? 0 : timeline,
                    waitsForStandbys,
                    promised);
        }

        @Override
        public Replication replication() {
            List<Simulated> followers =
                    running.stream().filter(other -> other.upstream == this).toList();
            return new Replication(
                    new Lsn(position),
                    streams() ? new Replication.Receiver(timeline, slot) : null,
                    followers.stream().map(other -> other.slot).collect(Collectors.toSet()),
                    followers.stream().map(other -> other.name).collect(Collectors.toSet()));
        }

        @Override
        public void close() {}
    }

    Scene() {
        for (String name : List.of("pg1", "pg2", "pg3")) {
            Simulated server = new Simulated(name, name, "first start of " + name);
            server.standby = !name.equals("pg1");
            server.upstream = originals.get("pg1");
            originals.put(name, server);
            byHost.put("host-" + name, server);
            tokens.put(name, new StartToken(server.token, NOW));
            identities =
                    identities.with(
                            name,
                            new NodeIdentity(
                                    "host-" + name, 5432, server.facts().instance(), "", NOW));
        }
    }

    Simulated original(String node) {
        return Objects.requireNonNull(originals.get(node));
    }

    void stop(Simulated server) {
        running.remove(server);
    }

    /** Gives the server a new start token, as {@code pgbaton node prepare} does. */
    void prepare(Simulated server) {
        server.token = "start " + server.started;
        tokens.put(server.name, new StartToken(server.token, NOW));
    }

    /**
     * Puts a server at a node's address: either a new address in the file, or the node's existing
     * host name.
     */
    void place(String node, Simulated server, boolean newAddress) {
        String host = newAddress ? "new-host" : "host-" + node;
        byHost.put(host, server);
        declared = declared.mapNodes(each -> each.name().equals(node) ? each.at(host, 5432) : each);
    }

    /** Removes a node's identity, as if it had just been added to the cluster file. */
    void forget(String node) {
        identities =
                identities.restrictedTo(
                        originals.keySet().stream().filter(name -> !name.equals(node)).toList());
        tokens.remove(node);
    }

    KnownServers known() {
        QuorumRule rule = new QuorumRule(EPOCH, "pg1", new TreeSet<>(List.of("pg2", "pg3")), 1);
        return new KnownServers(
                declared, identities, new Topology(EPOCH, "pg1", rule, null, TIMELINE, NOW, ""));
    }

    IdentityResult identify(String node, boolean recovering) {
        return new Identification(this::open, _ -> advance(), known())
                .identify(node, () -> tokens.get(node), recovering);
    }

    void advance() {
        running.stream()
                .filter(server -> !server.standby)
                .forEach(server -> server.position += 100);
        running.stream()
                .filter(Simulated::streams)
                .forEach(server ->
                        server.position = Objects.requireNonNull(server.upstream).position);
    }

    private Server open(NodeAddress address) throws NodeException {
        Simulated server = byHost.get(address.host());
        if (server == null || !running.contains(server)) {
            throw new NodeException(NodeException.Kind.REFUSED, null, address + ": refused");
        }
        return server;
    }
}
