package io.pgbaton.coordinator;

import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.coordinator.decider.DeciderElection;
import io.pgbaton.coordinator.relay.AuditRelay;
import io.pgbaton.coordinator.relay.EventRelay;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Publishes the audit log, and the events that other services have queued in etcd, to Kafka. */
@Singleton
class Relays {

    private final ClusterRegistry clusters;
    private final ClusterFeed feed;
    private final AuditRelay audit;
    private final EventRelay queuedEvents;

    Relays(
            EtcdStore store,
            EventPublisher publisher,
            ClusterRegistry clusters,
            Elections elections) {
        this.clusters = clusters;
        this.feed = elections.feed();
        BooleanSupplier idle = () -> publisher.queued() == 0 && !publisher.failing();
        this.audit =
                new AuditRelay(store, this::relays, publisher::publish, idle, Clock.systemUTC());
        this.queuedEvents =
                new EventRelay(
                        store,
                        this::relays,
                        publisher::publish,
                        idle,
                        publisher::failing,
                        Clock.systemUTC());
    }

    void start(@Observes StartupEvent event, CoordinatorConfig config, EventPublisher publisher) {
        publisher.onDelivery(delivered -> {
            audit.acknowledge(delivered);
            queuedEvents.acknowledge(delivered);
        });
        audit.start();
        if (config.operatorPods()) {
            queuedEvents.start();
        }
    }

    void stop(@Observes @Priority(ShutdownOrder.WORKERS) ShutdownEvent event) {
        audit.close();
        queuedEvents.close();
    }

    /**
     * Returns whether this coordinator publishes a cluster's audit log and queued events. The
     * global log and the logs of removed clusters have no decider, so the first cluster's decider
     * publishes them, or every coordinator if there is no cluster.
     */
    private boolean relays(String cluster) {
        return feed.loaded()
                && Optional.ofNullable(clusters.elections().get(cluster))
                        .or(() ->
                                clusters.elections().entrySet().stream()
                                        .min(Map.Entry.comparingByKey())
                                        .map(Map.Entry::getValue))
                        .map(DeciderElection::isDecider)
                        .orElse(true);
    }
}
