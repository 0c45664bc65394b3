package io.pgbaton.coordinator;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Registration;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.coordinator.adapter.EtcdDataLossMarker;
import io.pgbaton.coordinator.adapter.FleetFeed;
import io.pgbaton.coordinator.adapter.RecoveryMetrics;
import io.pgbaton.coordinator.decider.DeciderElection;
import io.pgbaton.coordinator.decider.Turns;
import io.pgbaton.coordinator.kubernetes.PodDirectory;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Watches the clusters in etcd, and takes part in the election of each one's decider. */
@Singleton
class Elections {

    private static final Logger LOG = Logger.getLogger(Elections.class);

    private final String instance;
    private final String address;
    private final ClusterRegistry clusters;
    private final DeciderContexts contexts;
    private final Turns turns;
    private final PodDirectory pods;
    private final RecoveryMetrics recoveries;
    private final FleetFeed fleetFeed;
    private final EtcdDataLossMarker dataLossMarker;
    private final ClusterFeed feed;
    private @Nullable Registration registration;

    Elections(
            CoordinatorConfig config,
            @ConfigProperty(name = "quarkus.http.host") String host,
            @ConfigProperty(name = "quarkus.http.port") int port,
            EtcdStore store,
            ClusterRegistry clusters,
            DeciderContexts contexts,
            Turns turns,
            PodDirectory pods,
            RecoveryMetrics recoveries,
            FleetFeed fleetFeed) {
        this.instance = config.instance();
        this.address = config.advertisedAddress().orElse(host + ":" + port);
        this.clusters = clusters;
        this.contexts = contexts;
        this.turns = turns;
        this.pods = pods;
        this.recoveries = recoveries;
        this.fleetFeed = fleetFeed;
        this.dataLossMarker = new EtcdDataLossMarker(store, instance, Clock.systemUTC());
        this.feed = new ClusterFeed(store, ClusterHosts.cachingListener(this::onClusterChange));
    }

    /** Returns the clusters as etcd has them. */
    ClusterFeed feed() {
        return feed;
    }

    void start(@Observes StartupEvent event, EtcdStore store, MeterRegistry meters) {
        meters.gauge("pgbaton.decider", clusters, registry -> registry.decidedClusters().size());
        registration =
                new Registration(
                        store,
                        Key.coordinator(instance),
                        new Member(instance, address, Instant.now()));
        feed.onLoss(this::handleEtcdDataLoss);
        feed.start();
    }

    void stop(@Observes @Priority(ShutdownOrder.ELECTIONS) ShutdownEvent event) {
        LOG.infof("stopping instance=%s", instance);
        clusters.elections().values().forEach(DeciderElection::close);
        if (registration != null) {
            registration.close();
        }
        feed.close();
    }

    /**
     * Restarts a cluster's election after etcd has lost data. The lease may have survived the loss,
     * but the running term relies on what it read before, so it must end.
     */
    private void handleEtcdDataLoss(ClusterView before) {
        dataLossMarker.mark(before);
        fleetFeed.reloadAfterDataLoss();
        DeciderElection old = clusters.elections().remove(before.name());
        if (old != null) {
            old.close();
            onClusterChange(before);
        }
    }

    private void onClusterChange(ClusterView view) {
        ClusterSpec spec = view.spec();
        if (spec == null) {
            DeciderElection gone = clusters.elections().remove(view.name());
            if (gone != null) {
                gone.close();
            }
            pods.forget(view.name());
            recoveries.removeCluster(view.name());
            return;
        }
        clusters.elections()
                .computeIfAbsent(
                        view.name(),
                        cluster -> {
                            recoveries.addCluster(cluster);
                            return new DeciderElection(
                                    contexts.of(cluster, feed, pods.open(spec)),
                                    turns,
                                    instance,
                                    address);
                        });
        // Wake the decider: the change may be an operator's request.
        clusters.evidence(view.name()).wake();
    }
}
