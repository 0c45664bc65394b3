package io.pgbaton.operator.objects;

import static io.pgbaton.operator.objects.Pods.file;
import static io.pgbaton.operator.objects.Pods.mount;
import static io.pgbaton.operator.objects.Pods.secret;
import static io.pgbaton.operator.objects.Pods.variable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BackupSpec;
import java.util.List;

/**
 * Builds the Deployment of a cluster's backup-scheduler. It is not shared, because it has the
 * bucket's access key and starts the cluster's data in drills.
 */
public final class SchedulerDeployment {

    private static final int PORT = 8084;
    private static final String REPOSITORY = "pgbaton.io/repository";

    private SchedulerDeployment() {}

    /**
     * Returns the Deployment.
     *
     * @param image the primary's image: pgBackRest requires the same version on both ends, and a
     *     drill needs the cluster's extensions
     * @param location the repository's URL; a change restarts the scheduler, which then prepares
     *     the new repository
     */
    public static Deployment of(Blueprint blueprint, String image, String location) {
        Names names = blueprint.names();
        return new DeploymentBuilder()
                .withMetadata(blueprint.owned(names.object(Names.SCHEDULER)))
                .withNewSpec()
                .withReplicas(1)
                .withSelector(Pods.matching(names.selector(Names.SCHEDULER)))
                .withNewTemplate()
                .withNewMetadataLike(new PodSettings(blueprint.spec()).metadata())
                .addToLabels(names.labels())
                .addToLabels(names.selector(Names.SCHEDULER))
                .addToAnnotations(REPOSITORY, Digest.of(location))
                .endMetadata()
                .withSpec(pod(blueprint, image))
                .endTemplate()
                .endSpec()
                .build();
    }

    public static boolean haveSameRepository(Deployment one, Deployment other) {
        return repository(one).equals(repository(other));
    }

    private static String repository(Deployment deployment) {
        return deployment
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .getOrDefault(REPOSITORY, "");
    }

    private static PodSpec pod(Blueprint blueprint, String image) {
        Names names = blueprint.names();
        List<KeyToPath> passwords =
                List.of(
                        file(Roles.CONTROL, names.passwordFile(Roles.CONTROL)),
                        file(Roles.TOKEN, Roles.TOKEN));
        return Pods.pod(blueprint, Pods.matching(names.selector(Names.SCHEDULER)))
                .withContainers(scheduler(blueprint, image))
                .withVolumes(
                        secret("passwords", names.object(Secrets.MOUNTED_PASSWORDS), passwords),
                        secret("tls", names.object(Secrets.SCHEDULER_TLS), List.of()),
                        secret("repository", names.object(Secrets.REPOSITORY), List.of()),
                        drills(blueprint),
                        Pods.onDisk("tmp"))
                .build();
    }

    /**
     * Scheduled drills get a volume like a node's, because a copy of the database could fill the
     * host's disk.
     */
    private static Volume drills(Blueprint blueprint) {
        BackupSpec backup = blueprint.spec().backup();
        return backup == null || backup.drills() == null
                ? Pods.onDisk("drills")
                : new VolumeBuilder()
                        .withName("drills")
                        .withNewEphemeral()
                        .withNewVolumeClaimTemplate()
                        .withSpec(NodeSet.storage(blueprint))
                        .endVolumeClaimTemplate()
                        .endEphemeral()
                        .build();
    }

    private static Container scheduler(Blueprint blueprint, String image) {
        return ServiceContainer.of(blueprint, Names.SCHEDULER, image, PORT)
                .withCommand("tini", "--", "pgbaton-service")
                .addToEnv(
                        variable("PGBATON_IMMEDIATE_FIRST_BACKUP", "true"),
                        variable("PGBATON_DRILL_FOLDER", "/var/lib/postgresql/drills"))
                // The limit also covers the backup tool, and the server of a drill.
                .withResources(
                        Pods.resources(
                                new Quantity("50m"), new Quantity("192Mi"), new Quantity("1Gi")))
                .withVolumeMounts(
                        mount("passwords", Pods.PASSWORDS),
                        mount("tls", Pods.TLS),
                        mount("repository", Pods.REPOSITORY),
                        mount("drills", "/var/lib/postgresql"),
                        mount("tmp", "/tmp"))
                .build();
    }
}
