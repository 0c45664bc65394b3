package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.SitePreparation;

/**
 * Simulates {@code pgbaton node prepare}. The production code makes the decision, using the
 * decider's latest refusal. A rebuild needs no operator's approval, and always succeeds if its
 * source is a running primary.
 */
final class Preparing {

    private Preparing() {}

    /** Prepares and starts a node. Returns false if the node has to wait. */
    static boolean prepare(World world, int node) {
        world.selectSite(world.cluster.siteOf(node));
        if (!world.cluster.setup.has(Fix.PREPARE_HEEDS_PROMISE)) {
            return ignoringPromise(world, node, world.primary());
        }
        if (!world.etcd.adopted()) {
            world.change(node).start();
            return true;
        }
        Node now = world.nodes[node];
        boolean undone = now.halfPromoted && world.cluster.setup.has(Fix.PROMOTION_UNDONE);
        Preparation.Node self =
                new Preparation.Node(
                        world.cluster.name(node),
                        Promise.parse(now.promised),
                        now.standby || undone,
                        true);
        Preparation.EtcdState known = known(world);
        Preparation usual = Preparation.of(self, known);
        return switch (world.farEtcd == null ? usual : amended(world, node, self, known, usual)) {
            case Preparation.StartUnchanged start -> {
                world.change(node).standby |= undone;
                world.change(node).start();
                yield true;
            }
            case Preparation.Wait wait -> false;
            case Preparation.BecomeStandby(String primary, Epoch epoch, boolean cloneOnly) ->
                    follow(world, node, world.cluster.index(primary), epoch, cloneOnly);
        };
    }

    private static Preparation amended(
            World world,
            int node,
            Preparation.Node self,
            Preparation.EtcdState known,
            Preparation usual) {
        return new SitePreparation(world.cluster.spec, known, SiteObservations.record(world))
                .of(
                        usual,
                        self,
                        new SitePreparation.Data(world.nodes[node].log.timeline, true),
                        asked -> SiteObservations.words(world, asked));
    }

    private static Preparation.EtcdState known(World world) {
        Journal open = world.etcd.open().orElse(null);
        boolean unsealed =
                open != null && open.markerRule(world.etcd.topology().rule()).isPresent();
        boolean reported = !unsealed || world.cluster.setup.has(Fix.UNSEALED_REJOINED);
        return new Preparation.EtcdState(
                world.etcd.topology(),
                open,
                reported ? world.etcd.refusal().orElse(null) : null,
                world.etcd.epochs());
    }

    /**
     * Prepares a node without the fix for V1: follows the topology in etcd, whatever the node has
     * promised.
     */
    private static boolean ignoringPromise(World world, int node, int primary) {
        if (node == primary) {
            world.change(node).start();
            return true;
        }
        boolean followed = follow(world, node, primary, world.etcd.topology().epoch(), true);
        if (followed) {
            world.nodes[node].promised = "";
        }
        return followed;
    }

    private static boolean follow(
            World world, int node, int primary, Epoch epoch, boolean cloneOnly) {
        Node source = world.nodes[primary];
        boolean rebuilt = cloneOnly || !rewindFindsNothing(world.nodes[node].log, source.log);
        if (rebuilt && (!source.up || source.standby || !world.reaches(world.cluster, primary))) {
            return false;
        }
        Node standby = world.change(node);
        if (rebuilt) {
            standby.log = source.log;
            standby.promised =
                    Promise.parse(standby.promised).max(Promise.parse(source.promised)).toString();
        }
        standby.slots = 0;
        standby.slotsStart = null;
        standby.standby = true;
        standby.fileUpstream =
                new Node.Upstream(
                        world.cluster.conninfo(node, primary),
                        "pgbaton_" + epoch + "_" + world.cluster.name(node));
        standby.fileNames = World.NO_STANDBY;
        standby.fileReadOnly = false;
        standby.start();
        return true;
    }

    /**
     * Returns whether pg_rewind would find nothing to do. It compares only timelines and LSNs, so
     * it confuses two WAL histories that branched off a third one at the same position (V11).
     */
    private static boolean rewindFindsNothing(Wal own, Wal source) {
        return switch (source.toStandby(own)) {
            case GOES_ON -> true;
            case REFUSED -> false;
            case MIXED ->
                    WalResponses.history(own, own.timeline)
                            .equals(WalResponses.history(source, own.timeline));
        };
    }
}
