package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.SuspendedCluster;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.NodeSet;
import io.pgbaton.operator.objects.Side;
import io.pgbaton.operator.objects.Sides;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sides of a cluster according to etcd, or else to its volumes. {@code spec.postgres} decides
 * only the version of a new cluster.
 *
 * @param upgrade the latest major upgrade, which may have ended; null if there has been none
 */
record RecordedSides(Blueprint blueprint, @Nullable MajorUpgrade upgrade) {

    /**
     * Finds the sides.
     *
     * @throws NotAccepted if etcd was lost during an upgrade, and the user has not chosen a side
     */
    static RecordedSides of(ControlPlane plane, BatonCluster resource) {
        Names names = Names.of(resource);
        ClusterSnapshot snapshot = ClusterSnapshot.read(plane.store(), names.cluster());
        Optional<String> primary =
                Optional.ofNullable(snapshot.value(Key.topology(names.cluster())))
                        .map(Topology::primary);
        Optional<Integer> running =
                plane.objects()
                        .statefulSet(names.namespace(), names.name(), names.labels())
                        .map(NodeSet::version);
        MajorUpgrade upgrade = snapshot.value(Key.majorUpgrade(names.cluster()));
        if (primary.isPresent() && running.isPresent()) {
            return of(plane, resource, side(names, primary.get(), running.get()), upgrade);
        }
        Volumes volumes = Volumes.of(plane.objects(), names);
        Optional<String> known =
                primary.or(() ->
                        Optional.ofNullable(snapshot.value(SuspendedCluster.key(names.cluster())))
                                .filter(_ -> volumes.exist())
                                .map(SuspendedCluster::topology)
                                .map(Topology::primary));
        if (known.isEmpty() && !volumes.haveData()) {
            return new RecordedSides(new Blueprint(resource, plane.installation()), null);
        }
        int original = running.or(() -> volumes.originalVersion(names)).orElse(Side.UNSTATED);
        Side active =
                known.or(() ->
                                snapshot.declaredFile()
                                        .readIfParsable()
                                        .map(spec -> spec.nodes().getFirst().name()))
                        .map(node -> side(names, node, original))
                        .orElseGet(() -> ofVolumes(resource, volumes, original));
        return of(plane, resource, active, upgrade);
    }

    private static RecordedSides of(
            ControlPlane plane,
            BatonCluster resource,
            Side active,
            @Nullable MajorUpgrade upgrade) {
        Sides sides = Sides.only(active);
        if (upgrade != null && !upgrade.hasEnded()) {
            String node = ClusterSpecReader.readStored(upgrade.file()).nodes().getFirst().name();
            sides =
                    new Sides(
                            active,
                            side(active.names(), node, upgrade.inactiveVersion()),
                            upgrade.switchoverBlocker().isPresent() ? upgrade.publisher() : null);
        }
        return new RecordedSides(new Blueprint(resource, plane.installation(), sides), upgrade);
    }

    /**
     * Returns the sides according to the volumes if those show an upgrade that etcd does not know,
     * because it was restored from an earlier copy. The operator would otherwise remove the new
     * side.
     *
     * @throws NotAccepted if the user has to choose a side
     */
    RecordedSides checkedAgainst(ControlPlane plane, Volumes volumes) {
        Side active = blueprint.sides().active();
        int known = Math.max(active.version(), upgrade == null ? 0 : upgrade.to());
        if (blueprint.sides().unused().stream()
                .noneMatch(side ->
                        !side.original() && side.version() > known && volumes.inUse(side))) {
            return this;
        }
        int original = volumes.originalVersion(active.names()).orElse(Side.UNSTATED);
        return of(
                plane,
                blueprint.resource(),
                ofVolumes(blueprint.resource(), volumes, original),
                null);
    }

    private static Side side(Names names, String node, int originalVersion) {
        return Side.ofNode(names, node, originalVersion)
                .orElseThrow(() ->
                        new NotAccepted(
                                "UnknownNode",
                                "etcd records the node %s, which the operator has not created; if it is from pgbaton major-upgrade start, cancel that upgrade and raise spec.postgres"
                                        .formatted(node)));
    }

    /** The operator cannot know which side was active last, because it may have missed a switch. */
    private static Side ofVolumes(BatonCluster resource, Volumes volumes, int originalVersion) {
        List<Side> all = Side.all(Names.of(resource), originalVersion);
        List<Side> used = all.stream().filter(volumes::inUse).toList();
        if (used.size() == 1) {
            return used.getFirst();
        }
        String chosen = resource.annotation(BatonCluster.RECOVER).orElse("");
        return used.stream()
                .filter(side -> chosen.equals(String.valueOf(side.version())))
                .findAny()
                .orElseThrow(() ->
                        new NotAccepted(
                                "StateLost",
                                used.isEmpty()
                                        ? "the cluster has only the volumes that a major upgrade has left behind; restore its other volumes, or delete these to start again"
                                        : "etcd has lost its record during a major upgrade; to continue with the version that served clients last (%s), run: kubectl annotate --overwrite batoncluster %s %s=VERSION"
                                                .formatted(
                                                        used.stream()
                                                                .map(side ->
                                                                        String.valueOf(
                                                                                side.version()))
                                                                .collect(
                                                                        Collectors.joining(" or ")),
                                                        resource.getMetadata().getName(),
                                                        BatonCluster.RECOVER)));
    }
}
