package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.SuspendedCluster;
import io.pgbaton.operations.apply.Admitted;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operations.apply.Refused;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.removal.ClusterSuspension;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ClusterFileText;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Stores the cluster file of a resource in etcd. */
record Declaration(ControlPlane plane, Blueprint blueprint, ClusterFile file) {

    /**
     * Generates and validates the file.
     *
     * @throws NotAccepted if the resource has values that a cluster file does not allow
     */
    static Declaration of(ControlPlane plane, Blueprint blueprint) {
        try {
            ClusterFile file =
                    ClusterFile.read(
                            ClusterFileText.of(blueprint, blueprint.sides().active()),
                            "the resource");
            UnsafeEdits.requireUsableParameters(file.spec(), blueprint.spec().resources().memory());
            return new Declaration(plane, blueprint, file);
        } catch (InvalidSpec e) {
            // The line numbers refer to the generated file, which the user does not see.
            throw new NotAccepted(
                    "InvalidSpec",
                    e.problems().stream()
                            .map(problem -> problem.path() + ": " + problem.reason())
                            .collect(Collectors.joining("\n")));
        }
    }

    /**
     * Returns whether the cluster has had a primary, according to its volumes or to etcd. The
     * record of a deleted resource counts only while one of its volumes exists.
     */
    boolean hasData(Volumes volumes) {
        String cluster = file.spec().name();
        return volumes.haveData()
                || plane.store().get(Key.topology(cluster)).isPresent()
                || (volumes.exist()
                        && new ClusterSuspension(plane.store(), cluster)
                                .find()
                                .map(SuspendedCluster::topology)
                                .isPresent());
    }

    /** Returns the author of the operator's entries in the audit log. */
    static Requester requester(BatonCluster resource, String reason) {
        return Requester.selfDeclared(
                "operator",
                "%s (BatonCluster %s/%s, generation %d)"
                        .formatted(
                                reason,
                                resource.getMetadata().getNamespace(),
                                resource.getMetadata().getName(),
                                resource.getMetadata().getGeneration()));
    }

    /**
     * Stores the file, unless it has no changes.
     *
     * @throws NotAccepted if the cluster's state does not allow the changes
     */
    void store(Volumes volumes) {
        BatonCluster resource = blueprint.resource();
        String cluster = file.spec().name();
        boolean recover = resource.recoveryRequested();
        boolean suspended = takeOverFromDeletedResource(volumes);
        ClusterSnapshot snapshot = ClusterSnapshot.read(plane.store(), cluster);
        if (volumes.exist()
                && !suspended
                && !recover
                && snapshot.declaredFile().current().isEmpty()
                && snapshot.get(Key.topology(cluster)).isEmpty()) {
            // With a file but no topology, every node would start unchanged, including an old
            // primary.
            throw new NotAccepted(
                    "StateLost",
                    "the cluster has volumes, but etcd has no record of it, so no failover is possible; to continue from the nodes' own records, run: kubectl annotate batoncluster %s %s=yes"
                            .formatted(blueprint.names().name(), BatonCluster.RECOVER));
        }
        switch (file.check(plane.store(), recover ? cluster : null)) {
            case Refused refused ->
                    throw new NotAccepted(
                            "Refused",
                            recover
                                    ? refused.message()
                                            .replace(
                                                    "omit --recover",
                                                    "remove the annotation " + BatonCluster.RECOVER)
                                    : refused.message());
            case Admitted admitted -> {
                admitted.previousSpec().ifPresent(before -> checkEdit(before, snapshot, volumes));
                boolean differs =
                        recover
                                || admitted.previousSpec().isEmpty()
                                || !admitted.changes().isEmpty();
                if (differs
                        && admitted.store(
                                        requester(resource, "the resource was applied"),
                                        plane.clock().instant())
                                .isEmpty()) {
                    throw changedConcurrently();
                }
            }
        }
        if (recover) {
            plane.objects().annotate(resource, BatonCluster.RECOVER, null);
        }
    }

    /**
     * Continues from the state that a deleted resource has left if its volumes still exist, and
     * otherwise discards that state.
     *
     * @return whether there was such a state
     */
    private boolean takeOverFromDeletedResource(Volumes volumes) {
        ClusterSuspension suspension = new ClusterSuspension(plane.store(), file.spec().name());
        Optional<SuspendedCluster> suspended = suspension.find();
        if (suspended.isEmpty()) {
            return false;
        }
        if (volumes.anyBeingDeleted()) {
            throw new NotAccepted(
                    "VolumesBeingDeleted",
                    "volumes of the previous cluster with this name are still being deleted; the operator waits for that");
        }
        if (volumes.exist()) {
            suspended
                    .map(SuspendedCluster::topology)
                    .ifPresent(last -> UnsafeEdits.requireNodesOf(last, file.spec()));
        }
        if (!(volumes.exist() ? suspension.resume() : suspension.discard())) {
            throw changedConcurrently();
        }
        return true;
    }

    private void checkEdit(ClusterSpec before, ClusterSnapshot snapshot, Volumes volumes) {
        UnsafeEdits.requireNewVolumes(before, file.spec(), volumes);
        Topology topology = snapshot.value(Key.topology(snapshot.cluster()));
        ParameterReport report = snapshot.value(Key.parameters(snapshot.cluster()));
        if (topology != null) {
            UnsafeEdits.requireRestartable(
                    before,
                    file.spec(),
                    Optional.ofNullable(report)
                            .filter(known -> known.declared().equals(before.parameters()))
                            .map(ParameterReport::nodes)
                            .orElse(List.of()),
                    topology.primary());
        }
    }

    private static StoreUnavailable changedConcurrently() {
        return new StoreUnavailable("the cluster's keys in etcd were changed concurrently", null);
    }
}
