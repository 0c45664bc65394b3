package io.pgbaton.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Replaces the default Kubernetes client of Quarkus. It is created when it is first needed. */
@ApplicationScoped
class KubernetesClientProducer {

    @Produces
    @Singleton
    KubernetesClient client(Vertx vertx, KubernetesSerialization serialization, Config config) {
        return KubernetesClients.create(vertx, serialization, config);
    }
}
