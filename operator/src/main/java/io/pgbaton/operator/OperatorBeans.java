package io.pgbaton.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.connect.kubernetes.KubernetesClients;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** Provides the operator's Kubernetes client and its liveness check. */
@ApplicationScoped
class OperatorBeans {

    @Produces
    @Singleton
    KubernetesClient client(Vertx vertx, KubernetesSerialization serialization, Config config) {
        return KubernetesClients.create(vertx, serialization, config);
    }

    @Produces
    @Liveness
    HealthCheck alive() {
        return () ->
                HealthCheckResponse.named("operator")
                        .status(MainLoops.shared().stopped().isEmpty())
                        .build();
    }
}
