package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.Commands;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The Helm release of the control plane, on the test cluster. */
final class ChartRelease {

    static final Kubectl SYSTEM = new Kubectl("pgbaton-system");

    static final String RESTRICTED = "pod-security.kubernetes.io/enforce=restricted";

    private ChartRelease() {}

    /**
     * Runs {@code helm install} or {@code helm upgrade}, and waits until all pods of the release
     * are ready.
     */
    static void helm(String action, String... options) {
        helm(Path.of("../k8s/chart"), action, options);
    }

    /** Does the same with another chart, such as that of an earlier version. */
    static void helm(Path chart, String action, String... options) {
        run(
                Stream.concat(
                        Stream.of(action, "pgbaton", chart.toString(), "--create-namespace"),
                        Stream.of(options)));
        SYSTEM.awaitRollouts();
    }

    /** Installs the chart with its network policies, unless it is installed. */
    static void install() {
        helm(
                "upgrade",
                "--install",
                // The tests create their namespaces later.
                "--set-json=namespaces=[]",
                "--set=networkPolicies.enabled=true",
                "--set=networkPolicies.metricsFrom[0].namespaceSelector.matchLabels.kubernetes\\.io/metadata\\.name=monitoring");
        SYSTEM.run("label", "namespace", SYSTEM.namespace(), RESTRICTED);
    }

    /** Creates a namespace for clusters, in which only restricted pods can run. */
    static void createNamespace(Kubectl kubectl) {
        kubectl.run("create", "namespace", kubectl.namespace());
        kubectl.run("label", "namespace", kubectl.namespace(), RESTRICTED);
    }

    /** Deletes the resources first, so that no primary tries to switch over when its pod stops. */
    static void deleteNamespace(Kubectl kubectl) {
        kubectl.run("delete", "batonclusters", "--all", Kubectl.TIMEOUT);
        kubectl.run("delete", "namespace", kubectl.namespace(), Kubectl.TIMEOUT);
    }

    static void uninstall() {
        run(Stream.of("uninstall", "pgbaton"));
        SYSTEM.run("delete", "namespace", SYSTEM.namespace(), Kubectl.TIMEOUT);
    }

    /** Runs the pgbaton command as an administrator does, in a coordinator's pod. */
    static String pgbaton(String... command) {
        return SYSTEM.run(
                Stream.concat(
                                Stream.of("exec", "deploy/failover-coordinator", "--", "pgbaton"),
                                Stream.of(command))
                        .toArray(String[]::new));
    }

    /** Runs etcdctl with access to all keys. */
    static String etcdctl(String request) {
        return etcdctl(
                SYSTEM.run(
                        "exec",
                        "etcd-0",
                        "--",
                        "cat",
                        "/run/secrets/tls/tls.crt",
                        "/run/secrets/tls/tls.key"),
                request);
    }

    /** Runs etcdctl as the user of a certificate, which is given with its key in PEM format. */
    static String etcdctl(String pem, String request) {
        String script =
                "printf %s \"$1\" >/dev/shm/client; etcdctl --endpoints=https://localhost:2379"
                        + " --cacert=/run/secrets/tls/ca.crt --cert=/dev/shm/client --key=/dev/shm/client ";
        return SYSTEM.run("exec", "etcd-0", "--", "bash", "-c", script + request, "-", pem);
    }

    private static void run(Stream<String> words) {
        Commands.run(
                Stream.concat(
                                Stream.of(
                                        "helm",
                                        "--kubeconfig=" + System.getenv("PGBATON_TEST_KUBECONFIG"),
                                        "--namespace=" + SYSTEM.namespace()),
                                words)
                        .toArray(String[]::new));
    }
}
