package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.NodeSet;
import io.pgbaton.operator.objects.SchedulerDeployment;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.status.BackupStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs a cluster's backup-scheduler, and reads its results. */
record BackupScheduling(ControlPlane plane, Blueprint blueprint) {

    /**
     * Brings the scheduler in line with the primary's pod, and returns the state of the backups.
     *
     * @param location the URL of the repository; null if the resource was not accepted
     */
    BackupStatus reconcile(ClusterStatus status, List<Pod> pods, @Nullable String location) {
        BackupSpec backup = blueprint.spec().backup();
        if (backup == null) {
            return BackupStatus.NOT_CONFIGURED;
        }
        Topology topology = status.topology();
        try {
            if (topology != null && location != null) {
                pods.stream()
                        .filter(pod -> pod.getMetadata().getName().equals(topology.primary()))
                        .forEach(primary -> follow(primary, backup.engine(), location));
            }
        } catch (NotAccepted | KubernetesClientException e) {
            return BackupStatus.failing(
                    "The backup-scheduler cannot be deployed: " + e.getMessage());
        }
        String cluster = status.cluster();
        return BackupStatus.of(
                read(lastSuccess()),
                read(BackupKeys.run(cluster, RunKind.BACKUP)),
                read(BackupKeys.scheduler(cluster)) != null,
                status.alerts());
    }

    /** Deletes the scheduler. The repository is left as it is. */
    void remove() {
        Names names = blueprint.names();
        KubernetesClient client = plane.objects().client();
        Deployment found =
                client.apps()
                        .deployments()
                        .inNamespace(names.namespace())
                        .withName(names.object(Names.SCHEDULER))
                        .get();
        if (found != null && found.hasOwnerReferenceFor(blueprint.resource())) {
            client.resource(found).delete();
        }
    }

    /**
     * Runs the scheduler only while the primary archives with the resource's tool, because every
     * backup would fail otherwise.
     */
    private void follow(Pod primary, String engine, String location) {
        Optional<String> image = NodeSet.imageIfArchiving(primary, engine);
        if (image.isEmpty()) {
            remove();
            return;
        }
        Deployment wanted = SchedulerDeployment.of(blueprint, image.get(), location + "/" + engine);
        if (plane.objects()
                .findOwn(wanted)
                .filter(found -> SchedulerDeployment.haveSameRepository(found, wanted))
                .isEmpty()) {
            // The last backup is in another repository, or archiving was off after it. Without its
            // record, the new scheduler takes a backup at once.
            plane.store()
                    .get(lastSuccess())
                    .ifPresent(old ->
                            plane.store().commit(null, List.of(Change.delete(lastSuccess(), old))));
        }
        plane.objects().apply(wanted);
    }

    private Key<BackupRun> lastSuccess() {
        return BackupKeys.succeeded(blueprint.names().cluster(), RunKind.BACKUP);
    }

    private <T> @Nullable T read(Key<T> key) {
        return plane.store().get(key).map(Versioned::value).orElse(null);
    }
}
