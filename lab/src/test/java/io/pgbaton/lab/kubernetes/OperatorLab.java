package io.pgbaton.lab.kubernetes;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.host.Commands;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The chart on an {@link ApiServer} with three hosts in three zones. The operator and its etcd run
 * as processes, with the chart's permissions and certificates. No coordinator runs, so the tests
 * store what it would.
 */
final class OperatorLab implements AutoCloseable {

    private static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable:NoSchedule";
    private static final String ETCD = "https://localhost:2379";

    private final ApiServer api = new ApiServer();
    private final Kubectl system = api.kubectl("pgbaton-system");
    private @Nullable SimulatedKubelets kubelets;

    void start() throws IOException {
        api.start();
        IntStream.rangeClosed(1, 3).forEach(number -> addHost("host-" + number, "zone-" + number));
        create(
                """
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: { name: standard, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
                provisioner: kubernetes.io/no-provisioner
                """);
        addVolumes();
        // The tests create their namespaces later.
        helm("--set-json=images.tag=\"test\",networkPolicies.enabled=true,namespaces=[]");
        api.startControllers();
        startOperator();
        startEtcd();
        kubelets = new SimulatedKubelets(api);
    }

    Kubectl system() {
        return system;
    }

    /** Installs or upgrades the chart. */
    void helm(String option) {
        Commands.run(
                "helm",
                "--kubeconfig=" + system.kubeconfig(),
                "--namespace=" + system.namespace(),
                "upgrade",
                "--install",
                "--create-namespace",
                "--reuse-values",
                "pgbaton",
                "../k8s/chart",
                option);
    }

    /** Starts the operator with the settings of its Deployment. */
    void startOperator() {
        Map<String, String> environment = new HashMap<>();
        system.list("deployments", "").stream()
                .filter(object -> object.at("/metadata/name").asText().equals("operator"))
                .flatMap(deployment ->
                        deployment.at("/spec/template/spec/containers/0/env").valueStream())
                .forEach(variable ->
                        environment.put(
                                variable.path("name").asText(), variable.path("value").asText()));
        environment.put("PGBATON_ETCD_ENDPOINTS", String.join(",", ETCD, ETCD, ETCD));
        environment.put("QUARKUS_HTTP_HOST", "127.0.0.1");
        environment.put("XDG_CACHE_HOME", ApiServer.DIRECTORY.resolve("cache").toString());
        environment.put(
                "KUBECONFIG",
                api.kubeconfig("operator", system.run("create", "token", "operator").strip())
                        .toString());
        api.run("operator", environment, operatorCommand());
    }

    /** Like the other labs, this one prefers a native executable that is newer than the jar. */
    private static String[] operatorCommand() {
        File target = new File("../operator/target").getAbsoluteFile();
        File jar = new File(target, "quarkus-app/quarkus-run.jar");
        String temporary = "-Djava.io.tmpdir=" + ApiServer.DIRECTORY;
        for (File built : Objects.requireNonNull(target.listFiles(), "the operator is not built")) {
            if (built.getName().endsWith("-runner") && built.lastModified() > jar.lastModified()) {
                return new String[] {built.getPath(), temporary};
            }
        }
        return new String[] {
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            temporary,
            "-jar",
            jar.getPath()
        };
    }

    void stopOperator() {
        api.kill("operator");
    }

    /** Fails if a process has exited unexpectedly. */
    void requireRunning() {
        api.requireRunning();
    }

    /** From now on no pod starts or stops. */
    void stopKubelets() {
        if (kubelets != null) {
            kubelets.close();
        }
    }

    void addHost(String name, String zone) {
        create(
                """
                apiVersion: v1
                kind: Node
                metadata: { name: %1$s, labels: { kubernetes.io/arch: amd64, kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %2$s } }
                status: { allocatable: { cpu: 64, memory: 256Gi, pods: 110 }, conditions: [{ type: Ready, status: "True" }] }
                """
                        .formatted(name, zone));
    }

    /** Also sets the taint, whose controller does not run. */
    void cordon(String host) {
        system.run("cordon", host);
        system.run("taint", "--overwrite", "node", host, UNSCHEDULABLE);
    }

    void uncordon(String host) {
        system.run("taint", "node", host, UNSCHEDULABLE + "-");
        system.run("uncordon", host);
    }

    /** Returns the cluster orders of a namespace. Neither is created. */
    ResourceCluster orders(String namespace) {

        return new ResourceCluster(api.kubectl(namespace), "orders");
    }

    /** Stores the topology of a cluster of three nodes, as an adoption does. */
    void adopt(ResourceCluster cluster, String primary) {
        TreeSet<String> voters = new TreeSet<>(List.of("orders-0", "orders-1", "orders-2"));
        voters.remove(primary);
        Topology topology =
                new Topology(
                        Epoch.FIRST,
                        primary,
                        new QuorumRule(Epoch.FIRST, primary, voters, 1),
                        null,
                        1,
                        Instant.now(),
                        "adopted");
        etcdctl("put", Key.topology(cluster.id()).path(), Json.write(topology));
    }

    String etcdctl(String... command) {
        return Commands.run(
                Stream.concat(
                                Stream.of(
                                        "etcdctl",
                                        "--endpoints=" + ETCD,
                                        "--cacert=" + ApiServer.DIRECTORY.resolve("ca.crt"),
                                        "--cert=" + ApiServer.DIRECTORY.resolve("tls.crt"),
                                        "--key=" + ApiServer.DIRECTORY.resolve("tls.key")),
                                Stream.of(command))
                        .toArray(String[]::new));
    }

    /** Returns one value of a Secret of the control plane, such as {@code etcd}. */
    String secret(String suffix, String key) {
        return new ResourceCluster(system, "pgbaton").secret(suffix, key);
    }

    void create(String manifest) {
        system.run("create", "--filename=" + api.write("manifest.yaml", manifest));
    }

    /**
     * Creates enough volumes for all tests. Like a cloud's disks, they can be attached to any host.
     */
    private void addVolumes() {
        create(
                IntStream.range(0, 60)
                        .mapToObj(
                                """
                                apiVersion: v1
                                kind: PersistentVolume
                                metadata: { name: disk-%1$d }
                                spec:
                                  storageClassName: standard
                                  capacity: { storage: 100Gi }
                                  accessModes: [ReadWriteOnce]
                                  csi: { driver: disks.test, volumeHandle: disk-%1$d }
                                """
                                        ::formatted)
                        .collect(Collectors.joining("---\n")));
    }

    private void startEtcd() {
        Kubectl.await("etcd's certificate", () -> !secret("etcd", "ca.crt").isEmpty());
        List.of("ca.crt", "tls.crt", "tls.key")
                .forEach(file -> api.write(file, secret("etcd", file)));
        api.run(
                "etcd",
                Map.of("ETCD_BCRYPT_COST", "4"),
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=https://127.0.0.1:2379",
                "--advertise-client-urls=" + ETCD,
                "--trusted-ca-file=ca.crt",
                "--cert-file=tls.crt",
                "--key-file=tls.key",
                "--client-cert-auth",
                "--enable-grpc-gateway=false",
                "--unsafe-no-fsync");
    }

    @Override
    public void close() {
        stopKubelets();
        api.close();
    }
}
