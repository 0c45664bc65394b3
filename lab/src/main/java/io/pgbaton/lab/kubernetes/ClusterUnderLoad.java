package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.kubernetes.Clients.Write;
import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A cluster on the Kubernetes cluster that PGBATON_TEST_KUBECONFIG names, with clients that write
 * continuously.
 */
record ClusterUnderLoad(Installation installation) {

    static ClusterUnderLoad ofChart() {
        return new ClusterUnderLoad(new ChartInstallation(new Kubectl("shop")));
    }

    static ClusterUnderLoad ofOverlay(String overlay, String namespace) {
        return new ClusterUnderLoad(new OverlayInstallation(overlay, new Kubectl(namespace)));
    }

    Kubectl kubectl() {
        return installation.kubectl();
    }

    Clients clients() {
        return new Clients(kubectl());
    }

    /** Returns once all pods are ready and the clients on every node write. */
    void begin() {
        installation.deploy();
        clients().awaitStart();
        awaitHealthy();
    }

    /** Like {@link #begin}, but with clients on only one node, which needs less CPU. */
    void beginWithClientsOn(String node) {
        installation.deploy();
        String selector =
                """
                {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "%s"}}}}}
                """;
        kubectl().run("patch", "daemonset/clients", "--patch", selector.formatted(node));
        kubectl().awaitRollout("daemonset/clients");
        Kubectl.await("the other clients to stop", () -> clients().pods().size() == 1);
        clients().awaitStart();
        awaitHealthy();
    }

    void awaitHealthy() {
        installation.awaitHealthy();
    }

    void awaitPods() {
        installation.awaitPods();
    }

    void end() {
        installation.remove();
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
                    found.addAll(kubectl().pods("pgbaton.io/role=primary"));
                    return found.size() == 1 && !found.getFirst().name().equals(old);
                });
        return found.getFirst();
    }

    /** Kills the server at once, as a bug or the out-of-memory killer would. */
    void killPostmaster(String node) {
        String pid = "kill -9 $(head -n 1 /var/lib/postgresql/data/postmaster.pid)";
        kubectl().run("exec", node, "--container=postgres", "--", "bash", "-c", pid);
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
        String sql = "select pid from pg_stat_wal_receiver where conninfo like '%hostaddr=%'";
        for (Pod standby : kubectl().pods("pgbaton.io/role=standby")) {
            Kubectl.await(
                    "hostaddr in the primary_conninfo of " + standby.name(),
                    () -> !query(standby.name(), sql).isEmpty());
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
        return kubectl()
                .run(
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
