package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteRole;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.operations.rejoin.SitePreparation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the selected site's observations of both sites. The notes that sites exchange are not
 * modeled as rows: their contents are read directly from the {@link World}. Complete outages of a
 * site are not modeled.
 */
final class SiteObservations {
    private static final String STARTED = "0";

    private SiteObservations() {}

    /** Returns the site's role according to a fresh observation of each node that it can reach. */
    static SiteRole fresh(World world) {
        Map<String, SiteNodeState> states = new HashMap<>();
        Map<String, Promise> promised = new HashMap<>();
        for (int i = 0; i < world.nodes.length; i++) {
            if (answers(world, i)) {
                SiteNodeState state = look(world, world.nodes[i]);
                states.put(world.cluster.name(i), state);
                promised.put(world.cluster.name(i), state.promise());
            }
        }
        return standing(world, states, promised);
    }

    /** Returns the site's role according to stale observations that show no promises. */
    static SiteRole stale(World world) {
        return standing(world, Map.of(), Map.of());
    }

    private static SiteRole standing(
            World world, Map<String, SiteNodeState> states, Map<String, Promise> promised) {
        Topology topology = world.etcd.topology();
        SiteRecord record = world.etcd.site();

        return new SiteRole(
                new SiteSnapshot(world.cluster.spec, states, Set.of(), Set.of(), promised),
                topology,
                world.etcd.open().orElse(null),
                Collections.max(List.of(topology.epoch(), new Epoch(world.etcd.highestEpoch()))),
                record);
    }

    private static boolean answers(World world, int node) {
        return world.nodes[node].up && world.reaches(world.cluster, node);
    }

    private static SiteNodeState look(World world, Node node) {
        List<Baton> batons = batons(world.cluster, node.log);
        return new SiteNodeState(
                "7",
                STARTED,
                "none",
                Promise.parse(node.promised),
                node.standby,
                node.readOnly,
                node.pauseAsked,
                node.from < 0 ? null : node.followed.slot(),
                new Lsn(node.log.end()),
                null,
                Marker.NONE,
                batons.isEmpty() ? null : batons.getFirst(),
                List.of());
    }

    /** Returns the rows of pgbaton.site, newest first. */
    static List<Baton> batons(Cluster cluster, Wal log) {
        List<Baton> batons = new ArrayList<>();
        for (Wal w = log; w != null; w = w.before) {
            if (w.kind == Wal.Kind.BATON) {
                Cluster giver = cluster.siteOf(cluster.index(w.writer));
                batons.add(new Baton(new Epoch(w.epoch), giver.remote.site));
            }
        }
        return batons;
    }

    /** Returns the other site's sealed topology, if its primary is reachable. */
    static Optional<Topology> theirs(World world) {
        return Optional.ofNullable(world.farEtcd)
                .map(Etcd::topology)
                .filter(theirs -> world.cluster.spec.isRemote(theirs.primary()))
                .filter(theirs -> answers(world, world.cluster.index(theirs.primary())));
    }

    /**
     * Returns whether a standby of this site has diverged from the remote primary that the site
     * follows.
     */
    static boolean astray(World world, int node) {
        return theirs(world)
                        .filter(theirs -> theirs.epoch().equals(world.etcd.topology().epoch()))
                        .isPresent()
                && world.cluster.has(node)
                && world.nodes[node].standby
                && (!world.nodes[node].log.within(world.nodes[world.primary()].log)
                        || unmarked(world.nodes[node].log));
    }

    /** Returns whether the WAL ends between a timeline switch and the corresponding marker. */
    private static boolean unmarked(Wal log) {
        Wal w = log;
        while (w.kind != Wal.Kind.MARKER && w.kind != Wal.Kind.PROMOTION && w.before != null) {
            w = w.before;
        }
        return w.kind == Wal.Kind.PROMOTION;
    }

    /** Returns the site record that {@code node prepare} reads from etcd. */
    static SiteRecord record(World world) {
        Map<String, String> witnesses = new HashMap<>();
        Map<String, Rejoin.How> diverged = new HashMap<>();
        for (ClusterSpec.Node node : world.cluster.spec.nodes()) {
            witnesses.put(node.name(), STARTED);
            if (astray(world, world.cluster.index(node.name()))) {
                diverged.put(node.name(), Rejoin.How.REWOUND);
            }
        }
        SiteRecord record = world.etcd.site().witnessedBy(witnesses).withAstray(diverged);
        return left(world)
                .map(fork ->
                        record.withBranchPoint(
                                witnesses.keySet(),
                                new SiteRecord.BranchPoint(Epoch.FIRST, fork, false)))
                .orElse(record);
    }

    /** Returns the remote primary's first timeline switch after this site's newest marker. */
    private static Optional<Fork> left(World world) {
        if (world.cluster.has(world.primary())) {
            return Optional.empty();
        }
        Fork fork = null;
        for (Wal w = world.nodes[world.primary()].log; w != null; w = w.before) {
            if (w.kind == Wal.Kind.PROMOTION) {
                fork = new Fork(w.timeline - 1, new Lsn(w.start()), new Lsn(w.start()));
            } else if (w.kind == Wal.Kind.MARKER
                    && world.cluster.has(world.cluster.index(w.writer))) {
                return Optional.ofNullable(fork);
            }
        }
        return Optional.empty();
    }

    /** Returns the responses of these nodes to {@code node prepare}. */
    static Map<String, SitePreparation.NodeReport> words(
            World world, List<ClusterSpec.Node> asked) {
        Map<String, SitePreparation.NodeReport> words = new HashMap<>();
        for (ClusterSpec.Node node : asked) {
            int at = world.cluster.index(node.name());
            if (answers(world, at)) {
                words.put(
                        node.name(),
                        new SitePreparation.NodeReport(
                                STARTED, Promise.parse(world.nodes[at].promised)));
            }
        }
        return words;
    }
}
