package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import java.util.Map;

/** The safety properties that the model checks. A failed check sets {@link World#violation}. */
final class Invariants {

    private Invariants() {}

    /**
     * Checks that a commit that is about to be acknowledged is in one WAL history with all other
     * acknowledged commits.
     */
    static void acknowledged(World world, Wal record) {
        for (Map.Entry<Integer, Wal> other : world.acknowledged.entrySet()) {
            Wal known = other.getValue();
            boolean ordered =
                    known.epoch <= record.epoch ? known.within(record) : record.within(known);
            if (!ordered) {
                world.violation =
                        "two acknowledged commits on different lines: ["
                                + known
                                + "] and ["
                                + record
                                + "]";
            }
        }
    }

    /**
     * Checks, after a node's promotion, that no other node was promoted in the same epoch (I10).
     */
    static void promoted(World world, int node) {
        Wal mine = world.nodes[node].log;
        for (Node other : world.nodes) {
            for (Wal w = other.log; w != null; w = w.before) {
                if (w.kind == Wal.Kind.PROMOTION
                        && w.epoch == mine.epoch
                        && !w.writer.equals(mine.writer)) {
                    world.violation = "two promotions in epoch " + mine.epoch;
                }
            }
        }
    }

    /** Checks that no other node has been promoted in a later epoch than this primary's. */
    static void notReplaced(World world, int node) {
        long epoch = Promise.parse(world.nodes[node].promised).epoch().number();
        for (Node other : world.nodes) {
            boolean replaced = other.promoting && other.promotedFor > epoch;
            for (Wal w = other.log; w != null; w = w.before) {
                replaced |= w.kind == Wal.Kind.PROMOTION && w.epoch > epoch;
            }
            if (replaced) {
                world.violation =
                        "a replaced primary starts without etcd: " + world.cluster.name(node);
            }
        }
    }

    /**
     * Checks, after each step, that the sealed primary has every commit that was acknowledged so
     * far.
     */
    static void check(World world) {
        if (world.violation != null) {
            return;
        }
        check(world, world.etcd.topology());
        if (world.farEtcd != null) {
            check(world, world.farEtcd.topology());
            // Skipped if a fix is disabled, so that the test can observe the resulting loss of
            // commits.
            if (world.cluster.setup.off().isEmpty()
                    && leads(world.cluster, world.etcd)
                    && leads(world.cluster.remote, world.farEtcd)) {
                world.violation = "both sites may promote, or serve";
            }
        }
    }

    /**
     * Returns whether a site's etcd allows the site to promote a node, or names one of its nodes as
     * the primary (I15).
     */
    private static boolean leads(Cluster site, Etcd store) {
        return store.open()
                .map(open -> !open.handingOverSite() && !open.awaitingBaton())
                .orElse(!site.spec.isRemote(store.topology().primary()));
    }

    private static void check(World world, Topology topology) {
        long sealed = topology.epoch().number();
        Wal log = world.nodes[world.cluster.index(topology.primary())].log;
        for (Map.Entry<Integer, Wal> acknowledged : world.acknowledged.entrySet()) {
            if (acknowledged.getKey() <= sealed && !acknowledged.getValue().within(log)) {
                world.violation =
                        "an acknowledged commit is lost: ["
                                + acknowledged.getValue()
                                + "] is not in the log of the sealed primary, ["
                                + log
                                + "]";
            }
        }
    }
}
