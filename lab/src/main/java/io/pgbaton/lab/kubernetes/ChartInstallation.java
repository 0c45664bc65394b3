package io.pgbaton.lab.kubernetes;

import java.util.stream.Stream;

/**
 * The Helm chart, and the BatonCluster of k8s/orders.yaml. The chart stays installed, so that the
 * next test can use it.
 */
record ChartInstallation(Kubectl kubectl) implements Installation {

    private static final String RESOURCE = "batoncluster/orders";

    /** Three nodes and two pools. */
    private static final int PODS = 5;

    @Override
    public void deploy() {
        ChartRelease.install();
        ChartRelease.createNamespace(kubectl);
        kubectl.run("apply", "--filename=../k8s/orders.yaml");
        kubectl.run("wait", "--for=condition=Healthy", RESOURCE, Kubectl.TIMEOUT);
        kubectl.apply(Clients.manifest());
    }

    @Override
    public void awaitPods() {
        ChartRelease.SYSTEM.awaitRollouts();
        // "kubectl rollout status" does not support StatefulSets whose pods an operator replaces.
        Kubectl.await(
                "the pods of orders to be ready",
                () ->
                        kubectl.pods("app.kubernetes.io/instance=orders").stream()
                                        .filter(Kubectl.Pod::ready)
                                        .count()
                                == PODS);
    }

    @Override
    public String pgbaton(String... command) {
        String cluster =
                kubectl.run("get", RESOURCE, "--output=jsonpath={.status.clusterName}").strip();
        return ChartRelease.pgbaton(
                Stream.concat(Stream.of("--cluster", cluster), Stream.of(command))
                        .toArray(String[]::new));
    }

    /** Also waits until the operator has moved the pods that share a host. */
    @Override
    public void awaitHealthy() {
        Installation.super.awaitHealthy();
        kubectl.run("wait", "--for=condition=FailoverPossible", RESOURCE, Kubectl.TIMEOUT);
        kubectl.run("wait", "--for=jsonpath={.status.summary}=Healthy", RESOURCE, Kubectl.TIMEOUT);
    }

    @Override
    public void remove() {
        ChartRelease.deleteNamespace(kubectl);
    }
}
