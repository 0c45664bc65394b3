package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.operations.rejoin.StartWithoutEtcd;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates {@code pgbaton node prepare} for a primary that cannot reach etcd, while the decider
 * can. The responses are collected in one step: promises only increase (I12), so later responses
 * also describe that moment. A start that follows much later, and that of a standby, are the event
 * {@link Move.Event#STARTS}.
 */
final class PreparingWithoutEtcd {

    private static final String SYSTEM = "7";

    private PreparingWithoutEtcd() {}

    /** Starts a node if the production code allows it, and returns whether it did. */
    static boolean prepare(World world, int node) {
        Node now = world.nodes[node];
        if (now.standby || world.farEtcd != null) {
            return false;
        }
        String name = world.cluster.name(node);
        Promise promise = Promise.parse(now.promised);
        StartWithoutEtcd.Data data =
                new StartWithoutEtcd.Data(
                        name,
                        promise,
                        false,
                        "",
                        new StandbyNames(now.fileNames.text()),
                        now.slots == promise.epoch().number());
        StartWithoutEtcd.Decision decision =
                new StartWithoutEtcd(
                                data,
                                stored(world, name),
                                _ -> true,
                                asked -> responses(world, asked.keySet()))
                        .decide();
        if (decision.result() != StartWithoutEtcd.Result.ALLOWED) {
            return false;
        }
        Invariants.notReplaced(world, node);
        world.change(node).start();
        return true;
    }

    /**
     * Returns the most favorable topology that the node may have: that of its last sealed epoch.
     */
    private static @Nullable LocalTopology stored(World world, String name) {
        Map<String, LocalTopology.Address> nodes = new HashMap<>();
        world.cluster
                .spec
                .nodes()
                .forEach(
                        node -> nodes.put(node.name(), new LocalTopology.Address(node.name(), "")));
        return world.etcd.epochs().stream()
                .filter(record ->
                        record.outcome().sealed()
                                && record.rule() != null
                                && record.rule().primary().equals(name))
                .map(EpochRecord::epoch)
                .max(Comparator.naturalOrder())
                .map(epoch -> new LocalTopology(epoch, name, SYSTEM, nodes, null))
                .orElse(null);
    }

    private static Map<String, ServerFacts> responses(World world, Set<String> asked) {
        WorldSetup setup = world.cluster.setup;
        Map<String, ServerFacts> responses = new HashMap<>();
        for (String name : asked) {
            int index = world.cluster.index(name);
            Node node = world.nodes[index];
            if (Copy.answersFor(world, index)) {
                responses.put(
                        name,
                        facts(
                                setup.has(Fix.SERVERS_IDENTIFIED) ? "elsewhere" : name,
                                true,
                                Epoch.FIRST));
            } else if (node.up) {
                responses.put(name, facts(name, node.standby, loadedPromise(node)));
            } else if (!setup.has(Fix.EVERY_NODE_RESPONDS)) {
                responses.put(name, facts(name, true, Epoch.FIRST));
            }
        }
        return responses;
    }

    /**
     * The replication role sees only the loaded promise. The oldest one is assumed until the node
     * has reloaded a changed upstream.
     */
    private static Epoch loadedPromise(Node node) {
        Epoch promised = Promise.parse(node.promised).epoch();
        boolean revokedOrRepointed =
                node.upstream.conninfo().isEmpty()
                        || node.upstream.slot().startsWith(SlotNames.prefix(promised));
        return revokedOrRepointed ? promised : Epoch.FIRST;
    }

    private static ServerFacts facts(String socket, boolean standby, Epoch promised) {
        return new ServerFacts(
                new ServerInstance(0, socket, "", ""), SYSTEM, standby, 0, true, promised);
    }
}
