package io.pgbaton.coordinator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.pgbaton.connect.kubernetes.KubernetesClients;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Provides the Kubernetes client, which is created only if the nodes are pods. */
@ApplicationScoped
class KubernetesClientProducer {

    @Produces
    @Singleton
    KubernetesClient client(Vertx vertx, KubernetesSerialization serialization, Config config) {
        return KubernetesClients.create(vertx, serialization, config);
    }
}
