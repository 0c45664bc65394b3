package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.Commands;
import java.util.stream.Stream;

/** The Helm release of the control plane, on the test cluster. */
final class ChartRelease {

    static final Kubectl SYSTEM = new Kubectl("pgbaton-system");

    /** The beginning of an etcdctl command in an etcd pod. */
    static final String ETCDCTL =
            "etcdctl --endpoints=https://localhost:2379 --cacert=/run/secrets/tls/ca.crt ";

    private ChartRelease() {}

    /**
     * Runs {@code helm install} or {@code helm upgrade}, and waits until all pods of the release
     * are ready.
     */
    static void helm(String action, String... options) {
        run(
                Stream.concat(
                        Stream.of(action, "pgbaton", "../k8s/chart", "--create-namespace"),
                        Stream.of(options)));
        awaitRollouts();
    }

    static void awaitRollouts() {
        SYSTEM.run("get", "deploy,statefulset", "--output=name")
                .lines()
                .forEach(set -> SYSTEM.run("rollout", "status", set, Kubectl.TIMEOUT));
    }

    static void uninstall() {
        run(Stream.of("uninstall", "pgbaton"));
        SYSTEM.run("delete", "namespace", SYSTEM.namespace(), Kubectl.TIMEOUT);
    }

    /** Runs the pgbaton command as an administrator does, in a gateway's pod. */
    static String pgbaton(String... words) {
        return SYSTEM.run(
                Stream.concat(
                                Stream.of("exec", "deploy/gateway", "--", "pgbaton"),
                                Stream.of(words))
                        .toArray(String[]::new));
    }

    /** Runs etcdctl with access to all keys. */
    static String etcdctl(String request) {
        return SYSTEM.run(
                "exec",
                "etcd-0",
                "--",
                "bash",
                "-c",
                ETCDCTL
                        + "--cert=/run/secrets/tls/tls.crt --key=/run/secrets/tls/tls.key "
                        + request);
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
