package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.kubernetes.Clients.Write;
import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A Kustomize overlay deployed on the Kubernetes cluster that PGBATON_TEST_KUBECONFIG names, with
 * clients that write continuously. The nodes must have the images from {@code ./pgbaton images},
 * and the working directory must be the lab module's.
 *
 * @param overlay its directory, relative to the checkout
 */
record ClusterUnderLoad(String overlay, Kubectl kubectl) {

    static ClusterUnderLoad of(String overlay, String namespace) {
        return new ClusterUnderLoad(overlay, new Kubectl(namespace));
    }

    Clients clients() {
        return new Clients(kubectl);
    }

    /** Returns once all pods are ready and the clients on every node write. */
    void begin() {
        deploy();
        awaitClients();
    }

    /** Like {@link #begin}, but with clients on only one node, which needs less CPU. */
    void beginWithClientsOn(String node) {
        deploy();
        String selector =
                """
                {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "%s"}}}}}
                """;
        kubectl.run("patch", "daemonset/clients", "--patch", selector.formatted(node));
        awaitRollout("daemonset/clients");
        Kubectl.await("the other clients to stop", () -> clients().pods().size() == 1);
        awaitClients();
    }

    private void deploy() {
        kubectl.run("apply", "-k", Path.of("..", overlay).toString());
        awaitRollouts();
        kubectl.run("apply", "-f", "kubernetes/clients.yaml");
    }

    private void awaitClients() {
        awaitRollout("daemonset/clients");
        awaitWrites();
        awaitHealthy();
    }

    /**
     * Acknowledges the last failover, which would block the next, and waits until no alert fires.
     */
    void awaitHealthy() {
        Kubectl.await(
                "a healthy cluster",
                () -> {
                    kubectl.pgbaton("release", "--ack");
                    kubectl.pgbaton("status", "--wait", "1m");
                    return true;
                });
    }

    /** Deletes the namespace. Its pods are not given time for a switchover. */
    void end() {
        kubectl.run("delete", "deploy,statefulset,daemonset", "--all", "--cascade=orphan");
        kubectl.run("delete", "replicasets", "--all", "--cascade=orphan");
        kubectl.run("delete", "pods", "--all", "--grace-period=1", "--wait=false");
        kubectl.run("delete", "namespace", kubectl.namespace(), Kubectl.TIMEOUT);
    }

    void awaitRollouts() {
        kubectl.run("get", "deploy,statefulset", "-o", "name").lines().forEach(this::awaitRollout);
    }

    void awaitRollout(String set) {
        kubectl.run("rollout", "status", set, Kubectl.TIMEOUT);
    }

    /** Waits until exactly one pod is labeled as the primary. */
    Pod primary() {
        return primaryOtherThan("");
    }

    /** Waits until exactly one pod is labeled as the primary, and it is not the given one. */
    Pod primaryOtherThan(String old) {
        List<Pod> found = new ArrayList<>();
        Kubectl.await(
                "a primary",
                () -> {
                    found.clear();
                    found.addAll(kubectl.pods("pgbaton.io/role=primary"));
                    return found.size() == 1 && !found.getFirst().name().equals(old);
                });
        return found.getFirst();
    }

    /** Kills the server at once, as a bug or the out-of-memory killer would. */
    void killPostmaster(String node) {
        String pid = "kill -9 $(head -n 1 /var/lib/postgresql/data/postmaster.pid)";
        kubectl.run("exec", node, "--container=postgres", "--", "bash", "-c", pid);
    }

    /** Waits until another node is the primary, this one streams, and the clients write. */
    void awaitStandby(String node) {
        primaryOtherThan(node);
        Kubectl.await(
                node + " to come back as a standby",
                () ->
                        query(node, "select status from pg_stat_wal_receiver")
                                .equals(List.of("streaming")));
        awaitWrites();
    }

    /** Waits until each standby connects to the primary by address, and so needs no DNS. */
    void awaitStandbyAddresses() {
        String sql = "select conninfo like '%hostaddr=%' from pg_stat_wal_receiver";
        for (Pod standby : kubectl.pods("pgbaton.io/role=standby")) {
            Kubectl.await(
                    "hostaddr in the primary_conninfo of " + standby.name(),
                    () -> query(standby.name(), sql).equals(List.of("t")));
        }
    }

    void awaitWrites() {
        clients().awaitWrites(clients().pods());
    }

    /** Returns the ids of the rows that were acknowledged and are missing on the primary. */
    Set<String> lost() {
        Set<String> acknowledged =
                clients().writes(clients().pods()).stream()
                        .filter(Write::acknowledged)
                        .map(Write::detail)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (acknowledged.isEmpty()) {
            throw new IllegalStateException("the clients' logs contain no acknowledged write");
        }
        query(primary().name(), "select id from kept").forEach(acknowledged::remove);
        return acknowledged;
    }

    private List<String> query(String node, String sql) {
        return kubectl.run(
                        "exec",
                        node,
                        "--container=postgres",
                        "--",
                        "psql",
                        "--dbname=orders",
                        "--no-align",
                        "--tuples-only",
                        "--command=" + sql)
                .lines()
                .toList();
    }
}
