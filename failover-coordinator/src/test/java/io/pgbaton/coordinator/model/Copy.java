package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.ServerFactsQuery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An old copy of a node that responds at that node's address. The copy has the node's system
 * identifier, markers and promise. The node itself keeps running, and so do its replication
 * connections.
 *
 * @param of the node whose address points to the copy
 */
record Copy(int of, Node server) {

    private static final long STARTED = 99;

    /** Returns the identities that the decider has recorded: node i was started at time i. */
    static KnownServers known(Cluster cluster) {
        Map<String, NodeIdentity> nodes = new TreeMap<>();
        for (ClusterSpec.Node node : cluster.spec.nodes()) {
            ServerInstance server =
                    new ServerInstance(cluster.index(node.name()), node.name(), "", "");
            nodes.put(
                    node.name(),
                    new NodeIdentity(node.host(), node.port(), server, "", WorldSetup.NOW));
        }
        return new KnownServers(cluster.spec, new Identities("7", nodes), cluster.setup.adopted());
    }

    /** Returns a copy that was taken when the cluster was adopted, and has not streamed since. */
    static Copy of(World world, int node) {
        Node server = World.of(world.cluster, world.budget).nodes[node].copy();
        server.disconnect();
        return new Copy(node, server);
    }

    static boolean answersFor(World world, int node) {
        return world.impostorCopy != null && world.impostorCopy.of() == node;
    }

    /** Returns the response to {@link ServerFactsQuery}. */
    static Reply facts(ModelServer.Sent sent, boolean copy) {
        return Reply.row(
                "started,socket,start_token,system,timeline,waits,promised",
                Long.toString(copy ? STARTED : sent.node()),
                copy ? "elsewhere" : sent.name(),
                "",
                "7",
                "",
                "t",
                "1");
    }

    /**
     * Runs a statement on the copy, in a separate {@link World} in which reloads, pauses and
     * promotions take effect immediately.
     */
    static @Nullable Reply execute(ModelServer.Sent sent) {
        World world = sent.world();
        boolean identified = sent.has(Fix.SERVERS_IDENTIFIED);
        if (sent.call().sql().equals(ServerFactsQuery.SQL)) {
            return facts(sent, identified);
        }
        if (identified) {
            world.violation = "a statement reached an unidentified server: " + sent.call();
        }
        World own = world.copy();
        int node = sent.node();
        own.nodes[node] = Objects.requireNonNull(world.impostorCopy).server();
        Reply reply =
                sent.call()
                        .statement()
                        .effect()
                        .on(new ModelServer.Sent(own, node, sent.proc(), sent.call(), sent.late()));
        for (Move.Event event :
                List.of(Move.Event.READS_FILES, Move.Event.PAUSES, Move.Event.PROMOTED)) {
            NodeEvents.happen(own, event, node);
        }
        world.impostorCopy = new Copy(node, own.nodes[node]);
        return reply;
    }

    long hash() {
        return StateHash.of(server.hash(), of);
    }
}
