package io.pgbaton.operator.objects;

import static io.pgbaton.operator.objects.Pods.file;
import static io.pgbaton.operator.objects.Pods.mount;
import static io.pgbaton.operator.objects.Pods.secret;
import static io.pgbaton.operator.objects.Pods.variable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.operator.postgres.Roles;
import java.util.List;

/** Builds the StatefulSet of a cluster's PgBouncers, each with a pool-configurator. */
public final class PoolSet {

    private static final long SHUTDOWN_SECONDS = 60;
    private static final int CONFIGURATOR_PORT = 8083;

    private PoolSet() {}

    public static StatefulSet of(Blueprint blueprint) {
        Names names = blueprint.names();
        return Pods.statefulSet(
                        blueprint,
                        names.pools(),
                        Names.PGBOUNCER,
                        names.selector(Names.PGBOUNCER),
                        blueprint.spec().pools(),
                        pod(blueprint),
                        memoryUnits(blueprint) == 1 ? List.of() : List.of(memoryUnits(blueprint)))
                .editSpec()
                .withServiceName(names.pools())
                .editTemplate()
                // With these, the coordinator removes a failed pool from the Service.
                .editMetadata()
                .addToLabels("pgbaton.io/accepts-clients", "yes")
                .addToAnnotations("pgbaton.io/service", names.object(Services.READ_WRITE))
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static PodSpec pod(Blueprint blueprint) {
        Names names = blueprint.names();
        String passwords = names.object(Secrets.MOUNTED_PASSWORDS);
        return Pods.pod(blueprint, Pods.matching(names.selector(Names.PGBOUNCER)))
                .withTerminationGracePeriodSeconds(SHUTDOWN_SECONDS)
                .withInitContainers(configurator(blueprint))
                .withContainers(pgbouncer(blueprint))
                .withVolumes(
                        secret("passwords", names.object(Secrets.POOL_USERS), List.of()),
                        secret(
                                "console",
                                passwords,
                                List.of(
                                        file(
                                                Roles.POOL_ADMIN,
                                                names.passwordFile(Roles.POOL_ADMIN)),
                                        file(Roles.TOKEN, Roles.TOKEN))),
                        secret("tls", names.object(Secrets.POOL_TLS), List.of()),
                        Pods.configMap("configuration", names.object(ConfigFiles.PGBOUNCER)),
                        Pods.onDisk("databases"),
                        Pods.inMemory("private"),
                        Pods.onDisk("tmp"))
                .build();
    }

    /** Returns PgBouncer's memory limit in units of 256 MiB. A client with TLS needs 35 kB. */
    private static int memoryUnits(Blueprint blueprint) {
        return Math.max(1, Math.ceilDiv(blueprint.spec().pgbouncer().maxClientConnections(), 5000));
    }

    /** A sidecar container: it starts before PgBouncer and stops after it. */
    private static Container configurator(Blueprint blueprint) {
        return ServiceContainer.of(
                        blueprint,
                        "pool-configurator",
                        blueprint.installation().image("pgbaton", null),
                        CONFIGURATOR_PORT)
                .withRestartPolicy("Always")
                .addToEnv(
                        Pods.field("PGBATON_POOLS", "metadata.name"),
                        variable("PGBATON_RECONCILE_INTERVAL", "3s"),
                        variable("PGBATON_HOSTS_FILE", "/run/pgbouncer/hosts"))
                .withResources(
                        Pods.resources(
                                new Quantity("50m"), new Quantity("192Mi"), new Quantity("384Mi")))
                .withVolumeMounts(
                        mount("console", Pods.PASSWORDS),
                        mount("tls", Pods.TLS),
                        mount("databases", "/run/pgbouncer"),
                        mount("tmp", "/tmp"))
                .build();
    }

    private static Container pgbouncer(Blueprint blueprint) {
        String fragment = blueprint.names().fragment();
        return Pods.container(
                        blueprint,
                        Names.PGBOUNCER,
                        blueprint.installation().image("pgbouncer", null))
                .withEnv(
                        variable("PGBOUNCER_AUTH_FILE", Pods.PASSWORDS + "/" + Secrets.AUTH_FILE),
                        variable("PGBOUNCER_FRAGMENT", fragment))
                .addNewPort()
                .withName("pgbouncer")
                .withContainerPort(Services.POOL_PORT)
                .endPort()
                // Once it has a route, the pod stays ready, and keeps its clients during an etcd
                // outage.
                .withStartupProbe(
                        Pods.command(5, Integer.MAX_VALUE, "grep", "--quiet", "host=", fragment))
                // Wait until the Service sends new clients to other pods.
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand("sleep", "3")
                .endExec()
                .endPreStop()
                .endLifecycle()
                // Every login and query passes through PgBouncer. On a saturated host, it must get
                // more CPU time than a service that is starting.
                .withResources(
                        Pods.resources(
                                new Quantity("200m"),
                                new Quantity("32Mi"),
                                new Quantity(256 * memoryUnits(blueprint) + "Mi")))
                .withVolumeMounts(
                        mount("configuration", "/etc/pgbaton"),
                        mount("passwords", Pods.PASSWORDS),
                        mount("tls", Pods.TLS),
                        mount("databases", "/run/pgbouncer"),
                        mount("private", "/run/pgbaton"))
                // The configurator keeps the nodes' addresses in this file, so that a failover
                // needs no DNS answer.
                .addNewVolumeMount()
                .withName("databases")
                .withMountPath("/etc/hosts")
                .withSubPath("hosts")
                .withReadOnly(true)
                .endVolumeMount()
                .build();
    }
}
