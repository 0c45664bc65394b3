package io.pgbaton.operator.objects;

import static io.pgbaton.operator.objects.Pods.file;
import static io.pgbaton.operator.objects.Pods.inMemory;
import static io.pgbaton.operator.objects.Pods.mount;
import static io.pgbaton.operator.objects.Pods.secret;
import static io.pgbaton.operator.objects.Pods.variable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.operator.postgres.ExtensionSettings;
import io.pgbaton.operator.postgres.MemorySettings;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds the StatefulSet of a cluster's PostgreSQL nodes. */
public final class NodeSet {

    private static final long SHUTDOWN_SECONDS = 300;

    private static final String ARCHIVE_COMMAND = "PGBATON_ARCHIVE_COMMAND";

    private static final String MEMORY_SETTINGS = "PGBATON_MEMORY_SETTINGS";

    private static final String VERSION = "PGBATON_POSTGRES";

    private NodeSet() {}

    public static StatefulSet of(Blueprint blueprint, Side side) {
        Names names = blueprint.names();
        BatonClusterSpec spec = blueprint.spec();
        List<String> restartOnChangeOf =
                new ArrayList<>(
                        List.of(
                                Objects.requireNonNullElse(spec.imageTag(), ""),
                                amount(spec.resources().cpu()),
                                amount(spec.resources().memory())));
        // A field that is not used must not change the hash that earlier versions computed.
        Stream.of(
                        ExtensionSettings.file(spec.parameters()),
                        engine(spec).orElse(""),
                        side.version() == Side.UNSTATED ? "" : "pg" + side.version(),
                        spec.metrics() ? "metrics" : "")
                .filter(value -> !value.isEmpty())
                .forEach(restartOnChangeOf::add);
        return Pods.statefulSet(
                        blueprint,
                        side.name(),
                        Names.POSTGRES,
                        side.selector(),
                        spec.nodes(),
                        pod(blueprint, side),
                        restartOnChangeOf)
                .editSpec()
                .withServiceName(names.object(Services.NODES))
                .withVolumeClaimTemplates(claim(blueprint))
                .endSpec()
                .build();
    }

    /** Changes the wanted StatefulSet where it must stay like the existing one. */
    public static void keepFrom(StatefulSet existing, StatefulSet wanted) {
        // Kubernetes allows no change of the claim template. A claim that is created from an older
        // one is enlarged later.
        wanted.getSpec()
                .getVolumeClaimTemplates()
                .getFirst()
                .setSpec(existing.getSpec().getVolumeClaimTemplates().getFirst().getSpec());
        // A cluster of an earlier version keeps its memory settings until its memory is edited.
        Predicate<EnvVar> isSettings = one -> one.getName().equals(MEMORY_SETTINGS);
        if (server(existing).getEnv().stream().noneMatch(isSettings)
                && memory(existing).equals(memory(wanted))) {
            server(wanted).getEnv().removeIf(isSettings);
        }
    }

    /** Returns the major version that a StatefulSet runs. */
    public static int version(StatefulSet set) {
        return server(set).getEnv().stream()
                .filter(one -> one.getName().equals(VERSION))
                .map(one -> Integer.valueOf(one.getValue()))
                .findAny()
                .orElse(Side.UNSTATED);
    }

    private static Container server(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst();
    }

    private static String memory(StatefulSet set) {
        return amount(
                server(set).getResources().getLimits().getOrDefault("memory", new Quantity("0")));
    }

    /**
     * Returns the image of a node's pod, or empty if that pod does not archive its WAL with this
     * tool.
     */
    public static Optional<String> imageIfArchiving(Pod pod, String engine) {
        return pod.getSpec().getContainers().stream()
                .filter(container ->
                        container.getEnv().stream()
                                .anyMatch(one ->
                                        one.getName().equals(ARCHIVE_COMMAND)
                                                && String.valueOf(one.getValue()).contains(engine)))
                .map(Container::getImage)
                .findAny();
    }

    private static Optional<String> engine(BatonClusterSpec spec) {
        return Optional.ofNullable(spec.backup()).map(BackupSpec::engine);
    }

    /** Returns the same text for equal quantities, such as 1Gi and 1024Mi. */
    private static String amount(Quantity quantity) {
        return quantity.getNumericalAmount().stripTrailingZeros().toPlainString();
    }

    private static PersistentVolumeClaim claim(Blueprint blueprint) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data")
                .withLabels(blueprint.names().labels())
                .endMetadata()
                .withSpec(storage(blueprint))
                .build();
    }

    /** Returns a claim for a volume that holds the cluster's data. */
    static PersistentVolumeClaimSpec storage(Blueprint blueprint) {
        BatonClusterSpec.Storage storage = blueprint.spec().storage();
        return new PersistentVolumeClaimSpecBuilder()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storage.storageClassName())
                .withNewResources()
                .addToRequests("storage", storage.size())
                .endResources()
                .build();
    }

    private static PodSpec pod(Blueprint blueprint, Side side) {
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
        Volume repository = secret("repository", names.object(Secrets.REPOSITORY), List.of());
        repository.getSecret().setOptional(blueprint.spec().backup() == null);
        PodSpecBuilder pod =
                Pods.podWithVolume(blueprint, side.ownPods())
                        .withTerminationGracePeriodSeconds(SHUTDOWN_SECONDS)
                        .withContainers(postgres(blueprint, side))
                        .withVolumes(
                                secret(
                                        "passwords",
                                        names.object(Secrets.MOUNTED_PASSWORDS),
                                        passwords),
                                secret("tls", names.object(Secrets.NODE_TLS), List.of()),
                                Pods.configMap("configuration", ConfigFiles.name(side)),
                                secret("setup", names.object(Secrets.SETUP), List.of()),
                                repository,
                                inMemory("private"),
                                inMemory("sockets"),
                                inMemory("memory"),
                                Pods.onDisk("tmp"));
        if (engine(blueprint.spec()).filter(BackupSpec.PGBACKREST::equals).isPresent()) {
            pod.addToContainers(pgBackRestServer(blueprint))
                    .addToVolumes(Pods.onDisk("pgbackrest"));
        }
        if (blueprint.spec().metrics()) {
            pod.addToContainers(ExporterContainer.of(blueprint))
                    .addToVolumes(ExporterContainer.password(blueprint));
        }
        return pod.build();
    }

    /** The default version keeps the image's own PATH, which a derived image may have extended. */
    private static List<EnvVar> versionSettings(int version) {
        EnvVar number = variable(VERSION, String.valueOf(version));
        return version == Side.UNSTATED
                ? List.of(number)
                : List.of(
                        number,
                        variable(
                                "PATH",
                                "/usr/local/bin:/usr/lib/postgresql/"
                                        + version
                                        + "/bin:/usr/sbin:/usr/bin"));
    }

    /** Returns the server through which the backup-scheduler reads the data directory. */
    private static Container pgBackRestServer(Blueprint blueprint) {
        return Pods.container(
                        blueprint,
                        "pgbackrest",
                        blueprint.installation().image("postgres", blueprint.spec().imageTag()))
                .withCommand("tini", "--", "pgbaton-reload", Pods.TLS, "--", "pgbackrest")
                .withArgs("--config=" + RepositoryFiles.pgBackRestPath(Pods.REPOSITORY), "server")
                // With the address *, pgBackRest listens only on IPv4.
                .withEnv(Pods.field("PGBACKREST_TLS_SERVER_ADDRESS", "status.podIP"))
                .withResources(
                        Pods.resources(
                                new Quantity("10m"), new Quantity("32Mi"), new Quantity("512Mi")))
                .withVolumeMounts(
                        mount("data", "/var/lib/postgresql"),
                        mount("sockets", "/run/postgresql"),
                        mount("tls", Pods.TLS),
                        mount("repository", Pods.REPOSITORY),
                        mount("pgbackrest", "/tmp"))
                .build();
    }

    /**
     * There is no liveness probe, because it would repeatedly kill a server during a long recovery.
     */
    private static Container postgres(Blueprint blueprint, Side side) {
        Names names = blueprint.names();
        BatonClusterSpec spec = blueprint.spec();
        return Pods.container(
                        blueprint,
                        Names.POSTGRES,
                        blueprint.installation().image("postgres", spec.imageTag()))
                .withEnv(Pods.etcdSettings(blueprint.installation()))
                .addToEnv(
                        variable("PGBATON_CLUSTER", names.cluster()),
                        variable("PGBATON_FIRST_NODE", side.node(0)),
                        variable("PGBATON_FIRST_HOST", names.host(side.node(0))),
                        variable("PGBATON_DATABASES", spec.database()),
                        variable(
                                ARCHIVE_COMMAND,
                                engine(spec)
                                        .map(tool ->
                                                RepositoryFiles.archiveCommand(
                                                        tool, side.version()))
                                        .orElse("")),
                        variable(
                                "PGBATON_EXTENSION_SETTINGS",
                                ExtensionSettings.file(spec.parameters())),
                        variable(MEMORY_SETTINGS, MemorySettings.file(spec.resources().memory())),
                        Pods.field("PGBATON_POD_UID", "metadata.uid"),
                        variable("PGBATON_MONITORS", ""))
                .addAllToEnv(versionSettings(side.version()))
                .addNewPort()
                .withName("postgres")
                .withContainerPort(Services.POSTGRES_PORT)
                .endPort()
                // Each probe costs the host a new process in the container, and the server a login.
                .withReadinessProbe(Pods.command(10, 2, "pgbaton-ready"))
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
                        mount("setup", Pods.SETUP),
                        mount("repository", Pods.REPOSITORY),
                        mount("private", "/run/pgbaton"),
                        mount("sockets", "/run/postgresql"),
                        mount("memory", "/dev/shm"),
                        mount("tmp", "/tmp"))
                .build();
    }
}
