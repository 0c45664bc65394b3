package io.pgbaton.operator.objects;

import static io.pgbaton.operator.objects.Pods.variable;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.pgbaton.operator.postgres.Roles;

/** Builds the container of a service that works for one cluster. */
final class ServiceContainer {

    private ServiceContainer() {}

    static ContainerBuilder of(Blueprint blueprint, String service, String image, int port) {
        return Pods.container(blueprint, service, image)
                .withArgs(service)
                .withEnv(Pods.etcdSettings(blueprint.installation()))
                .addToEnv(
                        Pods.field("PGBATON_INSTANCE", "metadata.name"),
                        variable("PGBATON_ONLY_CLUSTER", blueprint.names().cluster()),
                        variable("PGBATON_EVENTS_VIA_ETCD", "true"),
                        variable("QUARKUS_HTTP_HOST", "0.0.0.0"),
                        variable("PGBATON_HTTP_TLS_CERTIFICATE", Pods.TLS + "/tls.crt"),
                        variable("PGBATON_HTTP_TLS_KEY", Pods.TLS + "/tls.key"),
                        variable("PGBATON_HTTP_TOKEN_FILE", Pods.PASSWORDS + "/" + Roles.TOKEN))
                .addNewPort()
                .withName("http")
                .withContainerPort(port)
                .endPort()
                .withStartupProbe(live(2, 300))
                // A restart would slow a busy host down further, so only five minutes without an
                // answer cause one.
                .withLivenessProbe(live(30, 10));
    }

    private static Probe live(int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath("/q/health/live")
                .withNewPort("http")
                .withScheme("HTTPS")
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(30)
                .withFailureThreshold(failures)
                .build();
    }
}
