package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.time.Instant;

/** {@code ./pgbaton demo --kubernetes}: powers off the primary's node while clients write. */
public final class PowerLossDemo {

    private PowerLossDemo() {}

    /** Exits with status 1 if a step fails or an acknowledged write is lost. */
    public static void main(String[] arguments) {
        try {
            System.exit(run() == 0 ? 0 : 1);
        } catch (LabFailure e) {
            System.err.println("pgbaton: " + e.what() + "\n         " + e.advice());
            System.exit(1);
        }
    }

    /** Returns the number of lost writes. */
    private static int run() {
        ClusterUnderLoad cluster = ClusterUnderLoad.ofChart();
        print(
                "Installing the Helm chart, k8s/orders.yaml, and four clients on each node. This takes a few minutes.");
        cluster.begin();
        NodeFailure failure = NodeFailure.prepare(cluster);
        print(
                cluster.kubectl()
                        .run(
                                "get",
                                "pods",
                                "--all-namespaces",
                                "--sort-by=.spec.nodeName",
                                "--output=custom-columns=NODE:.spec.nodeName,POD:.metadata.name"));
        print(
                "Powering off %s, which runs the primary %s, %s and a DNS pod."
                        .formatted(
                                failure.node(), failure.primary().name(), failure.pool().name()));
        Instant began = Instant.now();
        Hosts.kube("kill", failure.node());
        failure.awaitPoolRemoved();
        printAfter(began, failure.pool().name() + " receives no new clients");
        printAfter(
                began,
                cluster.primaryOtherThan(failure.primary().name()).name() + " is the primary");
        failure.awaitDnsPodRemoved();
        printAfter(began, "Kubernetes has noticed that the node is down");
        print("The " + failure.clientReport(began) + ".");
        print("Powering on " + failure.node() + ".");
        Instant started = Instant.now();
        Hosts.kube("start", failure.node());
        failure.awaitRecovery();
        printAfter(started, failure.primary().name() + " is a standby, and all pods are ready");
        int lost = cluster.lost().size();
        print("Acknowledged writes lost: " + lost);
        return lost;
    }

    private static void printAfter(Instant began, String what) {
        print(
                "%9s  %s"
                        .formatted(
                                NodeFailure.seconds(Duration.between(began, Instant.now())), what));
    }

    private static void print(String line) {
        System.out.println(line);
    }
}
