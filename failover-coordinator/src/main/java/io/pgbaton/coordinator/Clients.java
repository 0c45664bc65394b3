package io.pgbaton.coordinator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.TopicCheck;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.coordinator.adapter.KafkaSink;
import io.pgbaton.coordinator.adapter.RecoveryMetrics;
import io.pgbaton.coordinator.kubernetes.PodDirectory;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.operations.status.MonitorClient;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Creates the coordinator's clients of other servers, and closes them at shutdown. */
@Singleton
class Clients {

    @Produces
    @Singleton
    EtcdStore store(CoordinatorConfig config) {
        return EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
    }

    @Produces
    @Singleton
    PgDialer dialer(Vertx vertx) {
        return new PgDialer(vertx);
    }

    @Produces
    @Singleton
    MonitorClient monitorClient(HttpConfig http) {
        return new MonitorClient(HttpAccess.of(http));
    }

    @Produces
    @Singleton
    PodDirectory pods(CoordinatorConfig config, Instance<KubernetesClient> kubernetes) {
        if (config.operatorPods()) {
            return PodDirectory.ofOperator(kubernetes.get());
        }
        return config.pods() ? PodDirectory.inOwnNamespace(kubernetes.get()) : PodDirectory.none();
    }

    @Produces
    @Singleton
    Brokers brokers(
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> bootstrap,
            @Identifier("default-kafka-broker") Map<String, Object> kafka) {
        return Brokers.orDefault(bootstrap, kafka);
    }

    @Produces
    @Singleton
    EventPublisher publisher(CoordinatorConfig config, Brokers brokers, MeterRegistry meters) {
        EventPublisher publisher =
                new EventPublisher(brokers, "/pgbaton/failover-coordinator/" + config.instance());
        meters.gauge("pgbaton.events.queued", publisher, EventPublisher::queued);
        return publisher;
    }

    @Produces
    @Singleton
    KafkaSink events(
            EventPublisher publisher,
            RecoveryMetrics metrics,
            Brokers brokers,
            ClusterRegistry clusters) {
        return new KafkaSink(
                publisher,
                metrics::observe,
                brokers.configured(),
                clusters::decidesAny,
                new TopicCheck(brokers));
    }

    void stop(
            @Observes @Priority(ShutdownOrder.CLIENTS) ShutdownEvent event,
            PodDirectory pods,
            MonitorClient monitorClient,
            KafkaSink events,
            EventPublisher publisher,
            EtcdStore store) {
        pods.close();
        monitorClient.close();
        events.close();
        publisher.close();
        store.close();
    }
}
