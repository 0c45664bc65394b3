package io.pgbaton.lab.kubernetes;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * An overlay of the kustomize manifests.
 *
 * @param overlay its directory, relative to the checkout
 */
record OverlayInstallation(String overlay, Kubectl kubectl) implements Installation {

    @Override
    public void deploy() {
        kubectl.run("apply", "-k", Path.of("..", overlay).toString());
        awaitPods();
        kubectl.apply(
                Clients.manifest()
                        .replace(
                                "name: orders-app, key: password",
                                "name: pgbaton-passwords, key: app")
                        .replace("orders-app", "pgbaton-pgbouncer"));
    }

    @Override
    public void awaitPods() {
        kubectl.awaitRollouts();
    }

    @Override
    public String pgbaton(String... command) {
        return kubectl.run(
                Stream.concat(
                                Stream.of("exec", "deploy/backup-scheduler", "--", "pgbaton"),
                                Stream.of(command))
                        .toArray(String[]::new));
    }

    @Override
    public void remove() {
        kubectl.run("delete", "deploy,statefulset,daemonset", "--all", "--cascade=orphan");
        kubectl.run("delete", "replicasets", "--all", "--cascade=orphan");
        kubectl.run("delete", "pods", "--all", "--grace-period=1", "--wait=false");
        kubectl.run("delete", "namespace", kubectl.namespace(), Kubectl.TIMEOUT);
    }
}
