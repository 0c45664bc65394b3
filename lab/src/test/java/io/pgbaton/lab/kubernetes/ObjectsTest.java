package io.pgbaton.lab.kubernetes;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that every Kustomize overlay builds, and contains no field that is unknown to Kubernetes or
 * has the wrong type.
 */
@Tag("slow")
class ObjectsTest {

    private static final Map<String, Class<?>> KINDS =
            Map.ofEntries(
                    entry("v1/Namespace", Namespace.class),
                    entry("v1/ConfigMap", ConfigMap.class),
                    entry("v1/Secret", Secret.class),
                    entry("v1/Service", Service.class),
                    entry("v1/PersistentVolumeClaim", PersistentVolumeClaim.class),
                    entry("v1/ServiceAccount", ServiceAccount.class),
                    entry("rbac.authorization.k8s.io/v1/Role", Role.class),
                    entry("rbac.authorization.k8s.io/v1/RoleBinding", RoleBinding.class),
                    entry("apps/v1/Deployment", Deployment.class),
                    entry("apps/v1/StatefulSet", StatefulSet.class),
                    entry("batch/v1/Job", Job.class),
                    entry("networking.k8s.io/v1/NetworkPolicy", NetworkPolicy.class),
                    entry("scheduling.k8s.io/v1/PriorityClass", PriorityClass.class),
                    entry("policy/v1/PodDisruptionBudget", PodDisruptionBudget.class));

    /** Rejects unknown fields, which Fabric8's classes would otherwise accept. */
    private static final ObjectMapper STRICT =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .annotationIntrospector(
                            new JacksonAnnotationIntrospector() {
                                private static final long serialVersionUID = 1L;

                                @Override
                                public Boolean hasAnySetter(Annotated member) {
                                    return false;
                                }
                            })
                    .build();

    private static final String APART =
            """
            - topologyKey: kubernetes.io/hostname
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector: { matchLabels: { app.kubernetes.io/name: health-monitor } }
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: ScheduleAnyway
              nodeTaintsPolicy: Honor
              labelSelector: { matchLabels: { app.kubernetes.io/name: health-monitor } }
            """;

    /** The Kustomize component that {@code ./pgbaton images} writes, for one image only. */
    private static final String IMAGES =
            """
            apiVersion: kustomize.config.k8s.io/v1alpha1
            kind: Component
            images:
              - { name: pgbaton/kafka, newTag: test }
            """;

    private static final String IMAGE = "/containers/0/image";

    private static final Map<String, String> BUILT = new HashMap<>();

    @TempDir private static Path folder;

    @BeforeAll
    static void aCopyWithSecrets() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/kustomize")), "kustomize is not installed");
        Commands.run("cp", "-r", checkout().resolve("k8s").toString(), folder.toString());
        Path k8s = folder.resolve("k8s");
        Commands.run("rm", "-rf", k8s.resolve("overlays/lab/secrets").toString());
        Commands.run(
                k8s.resolve("make-secrets").toString(),
                k8s.resolve("overlays/lab/secrets").toString());
        Path images = Files.createDirectories(k8s.resolve("overlays/lab/images"));
        Files.writeString(images.resolve("kustomization.yaml"), IMAGES);
        addReaders(k8s.resolve("overlays"));
    }

    /**
     * Creates the overlay {@code more}: staging with five nodes and additional read-only standbys.
     */
    private static void addReaders(Path overlays) throws IOException {
        Commands.run("cp", "-r", overlays + "/staging", overlays + "/more");
        replace(overlays.resolve("more/values.yaml"), "postgres: \"3\"", "postgres: \"5\"");
        replace(
                overlays.resolve("more/kustomization.yaml"),
                "components:",
                "components:\n  - ../../components/readers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab", "lab-patroni", "lab-three-nodes", "staging", "production"})
    void shouldBuildOnlyValidKubernetesObjects(String overlay) throws IOException {
        // When
        List<JsonNode> objects = built(overlay);

        // Then
        assertThat(objects).hasSizeGreaterThan(15).allSatisfy(ObjectsTest::check);
    }

    @ParameterizedTest
    @CsvSource({"staging, false", "production, true"})
    void shouldKeepTheMonitorsOnDifferentHosts(String overlay, boolean requiresThreeHosts)
            throws IOException {
        // Given
        JsonNode apart = new YAMLMapper().readTree(APART);
        if (requiresThreeHosts) {
            ((ObjectNode) apart.get(0)).put("minDomains", 3);
        }

        // When
        List<JsonNode> constraints =
                pods(overlay, "health-monitor-").stream()
                        .map(pod -> pod.path("topologySpreadConstraints"))
                        .toList();

        // Then
        assertThat(constraints).hasSize(3).containsOnly(apart);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab-patroni", "production"})
    void shouldNotRestartAContainerThatIsOnlySlow(String overlay) throws IOException {
        // When
        JsonNode pods = STRICT.valueToTree(pods(overlay, ""));

        // Then
        for (String kind : List.of("startupProbe", "livenessProbe")) {
            assertThat(pods.findValues(kind))
                    .isNotEmpty()
                    .allSatisfy(probe -> {
                        assertThat(probe.path("timeoutSeconds").asInt()).isGreaterThanOrEqualTo(30);
                        assertThat(
                                        probe.path("periodSeconds").asInt()
                                                * probe.path("failureThreshold").asInt())
                                .isGreaterThanOrEqualTo(300);
                    });
        }
    }

    /**
     * A selector that matched only the monitor's own vantage would not keep monitors on different
     * hosts.
     */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "lab-patroni", "staging", "production"})
    void shouldMatchAllMonitorsInTheSelectorThatSpreadsThem(String overlay) throws IOException {
        // When
        List<JsonNode> selectors =
                pods(overlay, "health-monitor-").stream()
                        .flatMap(pod -> pod.findValues("labelSelector").stream())
                        .toList();

        // Then
        assertThat(selectors)
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(selector ->
                        assertThat(selector.toString())
                                .contains("health-monitor")
                                .doesNotContain("vantage"));
    }

    /**
     * Only pod selectors count: a rule that admits a whole namespace by its label would prove
     * nothing about the pods.
     */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "lab-patroni", "staging", "production", "more"})
    void shouldLetAllPodsOfAClusterReachEachOther(String overlay) throws IOException {
        // Given
        List<JsonNode> objects = built(overlay);
        NetworkPolicies policies = NetworkPolicies.of(objects);

        // When
        List<JsonNode> pods =
                objects.stream()
                        .map(object -> object.at("/spec/template/metadata/labels"))
                        .filter(JsonNode::isObject)
                        .toList();

        // Then
        assertThat(pods).hasSizeGreaterThan(7);
        for (JsonNode to : pods) {
            assertThat(pods).as("let in by %s", to).allMatch(from -> policies.admits(to, from));
        }
    }

    /**
     * Read-only standbys need the list of all nodes, because they follow whichever node is left.
     */
    @Test
    void shouldGiveReadOnlyStandbysTheListOfAllNodes() throws IOException {
        // When
        JsonNode reader = pods("more", "postgres-reader").getFirst();

        // Then
        assertThat(reader.at("/containers/0/env").toString())
                .contains("{\"name\":\"POSTGRES\",\"value\":\"5\"}");
    }

    private static void replace(Path file, String text, String by) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, by));
    }

    /**
     * The scheduler's container also runs the drill's copy of the database and the pgbaton command.
     */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "staging", "production"})
    void shouldLeaveResourcesForADrillInTheSchedulersContainer(String overlay) throws IOException {
        // When
        JsonNode scheduler = pods(overlay, "backup-scheduler").getFirst();

        // Then
        JsonNode resources = scheduler.at("/containers/0/resources");
        assertThat(resources.at("/limits/memory").asText()).isEqualTo("1Gi");
        assertThat(resources.at("/requests/memory").asText()).isEqualTo("192Mi");
    }

    /**
     * docs/install/kubernetes.md tells users to put a receiver's files into the secret
     * pgbaton-receivers.
     */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "staging", "production"})
    void shouldMountTheReceiversSecretInTheGateway(String overlay) throws IOException {
        // When
        JsonNode gateway = pods(overlay, "gateway").getFirst();

        // Then
        assertThat(gateway.at("/containers/0/volumeMounts/0/mountPath").asText())
                .isEqualTo("/run/secrets/pgbaton");
        assertThat(gateway.at("/volumes/0/projected/sources/0/secret/name").asText())
                .isEqualTo("pgbaton-receivers");
    }

    @ParameterizedTest
    @CsvSource({
        "failover-coordinator, pgbaton token, services",
        "backup-scheduler, pgbaton token, backups services",
        "health-monitor-, pgbaton pgbaton_monitor token, services",
        "gateway, token, receivers services",
        "postgres, app pgbaton pgbaton_monitor pgbaton_repl, postgres",
        "pgbouncer, app pgbaton pgbaton_monitor token, pgbouncer services",
        "etcd, '', etcd"
    })
    void shouldGiveEachPodTheSecretsThatItNeeds(String name, String passwords, String others)
            throws IOException {
        // When
        List<JsonNode> pods = pods("production", name);

        // Then
        assertThat(pods)
                .isNotEmpty()
                .allSatisfy(pod -> {
                    Set<String> secrets = secrets(pod);
                    assertThat(secrets).contains(others.split(" "));
                    assertThat(secrets)
                            .hasSize((passwords + " " + others).strip().split(" ").length);
                    assertThat(String.join(" ", secrets)).contains(passwords);
                });
    }

    /**
     * Returns the sorted keys of the passwords that a pod mounts, followed by the names of its
     * other secrets without the prefix "pgbaton-".
     */
    private static Set<String> secrets(JsonNode pod) {
        Set<String> passwords = new TreeSet<>();
        Set<String> others = new TreeSet<>();
        for (JsonNode secret : pod.path("volumes").findValues("secret")) {
            String name = secret.path("secretName").asText(secret.path("name").asText());
            if (name.equals("pgbaton-passwords")) {
                assertThat(secret.path("items")).isNotEmpty();
                passwords.addAll(secret.findValuesAsText("key"));
            } else {
                others.add(name.replace("pgbaton-", ""));
            }
        }
        Set<String> all = new LinkedHashSet<>(passwords);
        all.addAll(others);
        return all;
    }

    /** Requires the "restricted" Pod Security Standard and a read-only root file system. */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "lab-patroni", "staging", "production"})
    void shouldRestrictEachContainer(String overlay) throws IOException {
        // When
        List<JsonNode> objects = built(overlay);
        List<JsonNode> containers =
                pods(overlay, "").stream()
                        .flatMap(pod ->
                                Stream.concat(
                                        pod.path("initContainers").valueStream(),
                                        pod.path("containers").valueStream()))
                        .toList();

        // Then
        assertThat(containers)
                .hasSizeGreaterThan(10)
                .allSatisfy(container ->
                        assertThat(container.path("securityContext").toString())
                                .contains("\"allowPrivilegeEscalation\":false")
                                .contains("\"readOnlyRootFilesystem\":true")
                                .contains("\"drop\":[\"ALL\"]"));
        assertThat(objects.toString())
                .contains("\"pod-security.kubernetes.io/enforce\":\"restricted\"");
    }

    /**
     * The coordinator's service account may delete pods. Its init container does not need that
     * permission.
     */
    @Test
    void shouldGiveTheServiceAccountOnlyToTheCoordinator() throws IOException {
        // When
        List<String> mounts =
                pods("production", "").stream()
                        .flatMap(pod -> pod.findValuesAsText("mountPath").stream())
                        .filter(path -> path.contains("serviceaccount"))
                        .toList();
        JsonNode coordinator = pods("production", "failover-coordinator").getFirst();

        // Then
        assertThat(mounts).hasSize(1);
        assertThat(coordinator.path("containers").toString()).contains(mounts.getFirst());
    }

    /** An even number of etcd members tolerates no more failures than one member fewer. */
    @ParameterizedTest
    @ValueSource(strings = {"lab", "staging", "production"})
    void shouldHaveAnOddNumberOfMembersInEtcd(String overlay) throws IOException {
        assertThat(value(overlay, "etcd", "/spec/replicas").asInt() % 2).isOne();
    }

    @Test
    void shouldRefuseAnEvenNumberOfMembersInEtcd() {
        assertThatThrownBy(() ->
                        Commands.run(
                                "env",
                                "HOSTNAME=etcd-0",
                                "ETCD_MEMBERS=4",
                                folder.resolve("k8s/images/pgbaton-etcd").toString()))
                .hasMessageContaining("odd number");
    }

    /** Each value is defined once, in values.yaml, and must reach every object that uses it. */
    @Test
    void shouldPropagateEachValueToTheObjectsThatUseIt() throws IOException {
        // Given
        Path values = folder.resolve("k8s/overlays/staging/values.yaml");
        String before = Files.readString(values);
        String after =
                before.replace("database: orders", "database: shop")
                        .replace("clients: orders", "clients: shops")
                        .replace("kafka: kafka.messaging.svc:9092", "kafka: broker:9092")
                        .replace("postgres: \"3\"", "postgres: \"5\"")
                        .replace("pgbouncer: \"2\"", "pgbouncer: \"3\"")
                        .replace("etcd: \"3\"", "etcd: \"5\"");

        // When
        String built;
        try {
            Files.writeString(values, after);
            built = objects(build("staging")).toString();
        } finally {
            Files.writeString(values, before);
        }

        // Then
        assertThat(built)
                .contains("{\"name\":\"PGBATON_DATABASES\",\"value\":\"shop\"}")
                .contains("{\"name\":\"DATABASE\",\"value\":\"shop\"}")
                .contains("\"pgbaton.io/clients\":\"shops\"")
                .contains("\"KAFKA_BOOTSTRAP_SERVERS\":\"broker:9092\"")
                .contains("{\"name\":\"POSTGRES\",\"value\":\"5\"}")
                .contains("{\"name\":\"PGBOUNCER\",\"value\":\"3\"}")
                .contains("{\"name\":\"ETCD_MEMBERS\",\"value\":\"5\"}")
                .contains("\"replicas\":5")
                .doesNotContain("local-config");
    }

    /** Running make-secrets again must not replace credentials that are in use. */
    @Test
    void shouldNotReplaceValidSecrets() throws IOException {
        // Given
        Path secrets = folder.resolve("k8s/overlays/lab/secrets");
        String password = Files.readString(secrets.resolve("pgbaton"));
        String certificate = Files.readString(secrets.resolve("etcd/tls.crt"));
        // An older file with a trailing newline, which a pod's environment variable would include.
        Files.writeString(secrets.resolve("app"), "of a person\n");
        Files.delete(secrets.resolve("token"));

        // When
        Commands.run(
                folder.resolve("k8s/make-secrets").toString(),
                secrets.toString(),
                "db.example.com");

        // Then
        assertThat(secrets.resolve("token")).isNotEmptyFile();
        assertThat(Files.readString(secrets.resolve("pgbaton")))
                .isEqualTo(password)
                .matches("[0-9a-f]{32}");
        assertThat(Files.readString(secrets.resolve("app"))).isEqualTo("of a person");
        assertThat(secrets.resolve("etcd/tls.crt")).hasContent(certificate);
        assertThat(secrets.resolve("pgbouncer/hosts")).content().contains("db.example.com");
    }

    /**
     * Overlays do not change the Job's image; docs/install/kustomize.md uses this sed command
     * instead.
     */
    @ParameterizedTest
    @CsvSource({"lab, ''", "staging, registry.example.com/", "production, registry.example.com/"})
    void shouldTakeABackupWithTheOverlaysImage(String overlay, String registry) throws IOException {
        // Given
        String file = checkout().resolve("k8s/backup-now.yaml").toString();
        JsonNode scheduler = pods(overlay, "backup-scheduler").getFirst();

        // When
        String job = Commands.run("sed", "s,image: ,&" + registry + ",", file);

        // Then
        JsonNode pod = objects(job).getFirst().at("/spec/template/spec");
        assertThat(pod.at(IMAGE).asText()).isEqualTo(scheduler.at(IMAGE).asText());
    }

    @Test
    void shouldShipAValidClusterFileAndBackupJob() throws IOException {
        // Given
        Path k8s = checkout().resolve("k8s");

        // When, Then
        assertThat(objects(Files.readString(k8s.resolve("backup-now.yaml"))))
                .hasSize(1)
                .allSatisfy(ObjectsTest::check);
        ClusterSpec cluster = declared("base/cluster.yaml");
        assertThat(cluster.name()).isEqualTo("orders");
        assertThat(cluster.nodes()).hasSize(3);
        // Each configurator manages the pool that has the same name as its pod.
        assertThat(cluster.pools())
                .extracting(ClusterSpec.Pool::name)
                .containsExactly("pgbouncer-0", "pgbouncer-1");
    }

    /** Each configurator manages the two pools that have the same ordinal as its pod. */
    @Test
    void shouldDeclareAPgpoolBehindEachPgBouncerWithPatroni() {
        // When
        ClusterSpec cluster = declared("components/patroni/cluster.yaml");

        // Then
        assertThat(cluster.engine()).isEqualTo(ClusterSpec.Engine.PATRONI);
        assertThat(cluster.pools())
                .extracting(pool -> pool.name() + " " + pool.via())
                .containsExactly(
                        "pgpool-0 null",
                        "pgpool-1 null",
                        "pgbouncer-0 pgpool-0",
                        "pgbouncer-1 pgpool-1");
    }

    /** Returns the cluster file that a coordinator's pod generates from the template. */
    private static ClusterSpec declared(String template) {
        Path k8s = checkout().resolve("k8s");
        return ClusterSpecReader.read(
                Commands.run(
                        "env",
                        "POSTGRES=3",
                        "PGBOUNCER=2",
                        "DATABASE=orders",
                        k8s.resolve("images/pgbaton-cluster-file").toString(),
                        k8s.resolve(template).toString()),
                "cluster.yaml");
    }

    /**
     * Verifies that the strict validation used by the other tests really rejects invalid objects.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {"replica: 3", "replicas: three", "template: { spec: { container: [] } }"})
    void shouldRejectInvalidKubernetesObjects(String spec) throws IOException {
        String deployment = "apiVersion: apps/v1\nkind: Deployment\nspec: { " + spec + " }\n";
        assertThat(objects(deployment))
                .hasSize(1)
                .allSatisfy(object ->
                        assertThatThrownBy(() -> check(object))
                                .isInstanceOf(JsonProcessingException.class));
    }

    private static void check(JsonNode object) throws JsonProcessingException {
        String kind = object.path("apiVersion").asText() + "/" + object.path("kind").asText();
        STRICT.treeToValue(object, Objects.requireNonNull(KINDS.get(kind), kind));
    }

    /** Returns the objects of an overlay, which is built only once. */
    private static List<JsonNode> built(String overlay) throws IOException {
        return objects(BUILT.computeIfAbsent(overlay, ObjectsTest::build));
    }

    private static String build(String overlay) {
        return Commands.run(
                "kustomize", "build", folder.resolve("k8s/overlays/" + overlay).toString());
    }

    /** Returns the pod specs of an overlay's workloads whose names start with the given prefix. */
    private static List<JsonNode> pods(String overlay, String name) throws IOException {
        return built(overlay).stream()
                .filter(object -> object.at("/spec/template/spec/containers").isArray())
                .filter(object -> object.at("/metadata/name").asText().startsWith(name))
                .map(object -> object.at("/spec/template/spec"))
                .toList();
    }

    private static JsonNode value(String overlay, String name, String path) throws IOException {
        return built(overlay).stream()
                .filter(object -> object.path("kind").asText().equals("StatefulSet"))
                .filter(object -> object.at("/metadata/name").asText().equals(name))
                .map(object -> object.at(path))
                .findFirst()
                .orElseThrow();
    }

    private static List<JsonNode> objects(String yaml) throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        try (MappingIterator<JsonNode> documents =
                new YAMLMapper().readerFor(JsonNode.class).readValues(yaml)) {
            documents.forEachRemaining(objects::add);
        }
        return objects;
    }

    private static Path checkout() {
        return Path.of("..").toAbsolutePath().normalize();
    }
}
