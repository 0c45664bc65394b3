package io.pgbaton.coordinator;

import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.coordinator.adapter.KafkaSink;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.kubernetes.KubernetesPods;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.mirror.EtcdMirror;
import jakarta.inject.Singleton;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Assembles the dependencies of each cluster's decider. */
@Singleton
class DeciderContexts {

    private final RoutineLogins routineLogins = new RoutineLogins(AlertClock.of(System::nanoTime));
    private final EtcdStore store;
    private final EtcdMirror mirror;
    private final ClusterRegistry clusters;
    private final FleetBudget fleet;
    private final PgDialer dialer;
    private final Timing timing;
    private final KafkaSink events;
    private final PermittedPrograms programs;

    DeciderContexts(
            EtcdStore store,
            EtcdMirror mirror,
            ClusterRegistry clusters,
            FleetBudget fleet,
            PgDialer dialer,
            Timing timing,
            KafkaSink events,
            PermittedPrograms programs) {
        this.store = store;
        this.mirror = mirror;
        this.clusters = clusters;
        this.fleet = fleet;
        this.dialer = dialer;
        this.timing = timing;
        this.events = events;
        this.programs = programs;
    }

    DeciderContext of(String cluster, ClusterFeed feed, @Nullable KubernetesPods pods) {
        return new DeciderContext(
                cluster,
                store,
                mirror::viewIfCurrent,
                () -> feed.view(cluster),
                clusters.evidence(cluster),
                clusters.pools(cluster),
                pods == null ? fleet : fleet.withPlacement(pods::failureDomains),
                dialer,
                timing,
                events,
                Clock.systemUTC(),
                store::moveLeaderAwayFrom,
                pods,
                routineLogins,
                programs,
                NodeRestarts.onThreads());
    }
}
