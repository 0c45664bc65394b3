package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.pgbaton.operator.postgres.Roles;
import java.util.List;

/**
 * Builds the container that exports a node's metrics. It does not mount the server's socket,
 * through which it could log in as the superuser.
 */
final class ExporterContainer {

    static final int PORT = 9187;

    private static final String NAME = "exporter";

    private ExporterContainer() {}

    static Container of(Blueprint blueprint) {
        return Pods.container(
                        blueprint,
                        NAME,
                        blueprint.installation().image("postgres", blueprint.spec().imageTag()))
                .withCommand("tini", "--", "pgbaton-exporter")
                .addNewPort()
                .withName("metrics")
                .withContainerPort(PORT)
                .endPort()
                .withResources(
                        Pods.resources(
                                new Quantity("10m"), new Quantity("32Mi"), new Quantity("256Mi")))
                .withVolumeMounts(Pods.mount(NAME, "/run/secrets/exporter"))
                .build();
    }

    /** Returns the volume with the password. Its absence must not keep PostgreSQL from starting. */
    static Volume password(Blueprint blueprint) {
        Volume volume =
                Pods.secret(
                        NAME,
                        Secrets.ofRole(blueprint, Roles.EXPORTER).getName(),
                        List.of(Pods.file("password", "password")));
        volume.getSecret().setOptional(true);
        return volume;
    }
}
