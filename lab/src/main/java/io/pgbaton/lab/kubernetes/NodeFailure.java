package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.kubernetes.Clients.Write;
import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The failure of a Kubernetes node that runs the primary, one of two PgBouncers, and one of two DNS
 * pods.
 *
 * @param pool the PgBouncer on that node
 * @param survivors the clients' pods on the other nodes
 */
record NodeFailure(ClusterUnderLoad cluster, Pod primary, Pod pool, List<Pod> survivors) {

    static final String SERVICE = "orders-rw";
    static final String POOLS = "app.kubernetes.io/name=pgbouncer";

    /**
     * Waits until the cluster is healthy, and moves a PgBouncer and a DNS pod to the primary's
     * node.
     */
    static NodeFailure prepare(ClusterUnderLoad cluster) {
        Kubectl kubectl = cluster.kubectl();
        cluster.awaitPods();
        Pod primary = cluster.primary();
        placeOne(new Kubectl("kube-system"), "k8s-app=kube-dns", primary.node());
        Pod pool = placeOne(kubectl, POOLS, primary.node());
        cluster.awaitStandbyAddresses();
        cluster.awaitHealthy();
        List<Pod> survivors = cluster.clients().podsOutside(primary.node());
        Kubectl.await(
                "a client on another node to hold a session on " + pool.name(),
                () ->
                        survivors.stream()
                                .flatMap(pod -> cluster.clients().latest(pod).stream())
                                .anyMatch(write ->
                                        !write.reconnects()
                                                && write.pool().equals(pool.address())));
        return new NodeFailure(cluster, primary, pool, survivors);
    }

    /**
     * Moves one of two pods if necessary, so that exactly one runs on the node, and returns that
     * one.
     */
    private static Pod placeOne(Kubectl kubectl, String selector, String node) {
        List<Pod> pods = awaitTwo(kubectl, selector);
        long there = pods.stream().filter(pod -> pod.node().equals(node)).count();
        if (there != 1) {
            String closed = "--selector=kubernetes.io/hostname" + (there == 0 ? "!=" : "=") + node;
            kubectl.run("cordon", closed);
            kubectl.run("delete", "pod", pods.getFirst().name());
            pods = awaitTwo(kubectl, selector);
            kubectl.run("uncordon", closed);
        }
        return pods.stream().filter(pod -> pod.node().equals(node)).findFirst().orElseThrow();
    }

    private static List<Pod> awaitTwo(Kubectl kubectl, String selector) {
        Kubectl.await(
                "two ready pods with " + selector,
                () -> kubectl.pods(selector).stream().filter(Pod::ready).count() == 2);
        return kubectl.pods(selector);
    }

    String node() {
        return primary.node();
    }

    /** Drains the node, and leaves it cordoned. */
    void drain() {
        cluster.kubectl()
                .run(
                        "drain",
                        node(),
                        "--ignore-daemonsets",
                        "--delete-emptydir-data",
                        Kubectl.TIMEOUT);
    }

    /** Waits until the node's PgBouncer has left the Service, and returns when that was seen. */
    Instant awaitPoolRemoved() {
        Kubectl.await(
                pool.name() + " to leave " + SERVICE,
                () -> !cluster.kubectl().endpoints(SERVICE).contains(pool.name()));
        return Instant.now();
    }

    /** Waits until the node's PgBouncer is in the Service again. */
    void awaitPoolBack() {
        Kubectl.await(
                pool.name() + " to return to " + SERVICE,
                () -> cluster.kubectl().endpoints(SERVICE).contains(pool.name()));
    }

    /** Waits until another node is the primary and all clients on the other nodes write. */
    Pod awaitNewPrimary() {
        Pod next = cluster.primaryOtherThan(primary.name());
        cluster.clients().awaitWrites(survivors);
        return next;
    }

    /** Waits until Kubernetes has noticed the failure, and has stopped using the node's DNS pod. */
    void awaitDnsPodRemoved() {
        Kubectl system = new Kubectl("kube-system");
        Kubectl.await(
                "the DNS pod on " + node() + " to leave its Service",
                () -> system.endpoints("kube-dns").size() == 1);
        cluster.clients().awaitWrites(survivors);
    }

    /** Waits until the old primary is a standby, and all pods are ready. */
    void awaitRecovery() {
        cluster.awaitStandby(primary.name());
        awaitPoolBack();
        cluster.awaitPods();
    }

    /** Describes what the clients on the other nodes have seen since a time. */
    String clientReport(Instant since) {
        List<Write> writes = cluster.clients().writes(survivors);
        return "clients on the other nodes waited at most %s; %d statements or logins failed"
                .formatted(
                        seconds(Clients.longestGap(writes, since)),
                        writes.stream()
                                .filter(write -> !write.acknowledged() && write.at().isAfter(since))
                                .count());
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
