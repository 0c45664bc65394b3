package io.pgbaton.operator.objects;

import static io.pgbaton.operator.objects.Pods.file;
import static io.pgbaton.operator.objects.Pods.inMemory;
import static io.pgbaton.operator.objects.Pods.mount;
import static io.pgbaton.operator.objects.Pods.secret;
import static io.pgbaton.operator.objects.Pods.variable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the StatefulSet of a cluster's PostgreSQL nodes. */
public final class NodeSet {

    private static final long SHUTDOWN_SECONDS = 300;

    private NodeSet() {}

    public static StatefulSet of(Blueprint blueprint) {
        Names names = blueprint.names();
        BatonClusterSpec spec = blueprint.spec();
        List<String> restartOnChangeOf =
                List.of(
                        Objects.requireNonNullElse(spec.imageTag(), ""),
                        amount(spec.resources().cpu()),
                        amount(spec.resources().memory()));
        return Pods.statefulSet(
                        blueprint,
                        names.name(),
                        Names.POSTGRES,
                        spec.nodes(),
                        pod(blueprint),
                        restartOnChangeOf)
                .editSpec()
                .withServiceName(names.object(Services.NODES))
                .withVolumeClaimTemplates(claim(blueprint))
                .endSpec()
                .build();
    }

    /** Returns the same text for equal quantities, such as 1Gi and 1024Mi. */
    private static String amount(Quantity quantity) {
        return quantity.getNumericalAmount().stripTrailingZeros().toPlainString();
    }

    private static PersistentVolumeClaim claim(Blueprint blueprint) {
        BatonClusterSpec.Storage storage = blueprint.spec().storage();
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data")
                .withLabels(blueprint.names().labels())
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storage.storageClassName())
                .withNewResources()
                .addToRequests("storage", storage.size())
                .endResources()
                .endSpec()
                .build();
    }

    private static PodSpec pod(Blueprint blueprint) {
        Names names = blueprint.names();
        // The start script reads the passwords by role name, and the pgbaton command by the name in
        // the cluster file.
        List<KeyToPath> passwords =
                Stream.concat(
                                Stream.of(
                                                Roles.CONTROL,
                                                Roles.MONITOR,
                                                Roles.REPLICATION,
                                                Roles.APPLICATION)
                                        .map(role -> file(role, role)),
                                Stream.of(file(Roles.CONTROL, names.passwordFile(Roles.CONTROL))))
                        .toList();
        return Pods.pod(blueprint, Names.POSTGRES)
                .withTerminationGracePeriodSeconds(SHUTDOWN_SECONDS)
                .withContainers(postgres(blueprint))
                .withVolumes(
                        secret("passwords", names.object(Secrets.PASSWORDS), passwords),
                        secret("tls", names.object(Secrets.NODE_TLS), List.of()),
                        Pods.configMap("configuration", names.object(ConfigFiles.POSTGRES)),
                        inMemory("private"),
                        inMemory("sockets"),
                        inMemory("memory"),
                        Pods.onDisk("tmp"))
                .build();
    }

    /**
     * There is no liveness probe, because it would repeatedly kill a server during a long recovery.
     */
    private static Container postgres(Blueprint blueprint) {
        Names names = blueprint.names();
        BatonClusterSpec spec = blueprint.spec();
        return Pods.container(
                        blueprint,
                        Names.POSTGRES,
                        blueprint.installation().image("postgres", spec.imageTag()))
                .withEnv(Pods.etcdSettings(blueprint.installation()))
                .addToEnv(
                        variable("PGBATON_CLUSTER", names.cluster()),
                        variable("PGBATON_FIRST_NODE", names.node(0)),
                        variable("PGBATON_FIRST_HOST", names.host(names.node(0))),
                        variable("PGBATON_DATABASES", spec.database()),
                        variable("PGBATON_MONITORS", ""))
                .addNewPort()
                .withName("postgres")
                .withContainerPort(Services.POSTGRES_PORT)
                .endPort()
                .withReadinessProbe(Pods.command(4, "pgbaton-ready"))
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand("pgbaton-hand-over")
                .endExec()
                .endPreStop()
                .endLifecycle()
                .withResources(
                        Pods.resources(
                                spec.resources().cpu(),
                                spec.resources().memory(),
                                spec.resources().memory()))
                .withVolumeMounts(
                        mount("data", "/var/lib/postgresql"),
                        mount("passwords", Pods.PASSWORDS),
                        mount("tls", Pods.TLS),
                        mount("configuration", "/etc/pgbaton"),
                        mount("private", "/run/pgbaton"),
                        mount("sockets", "/run/postgresql"),
                        mount("memory", "/dev/shm"),
                        mount("tmp", "/tmp"))
                .build();
    }
}
