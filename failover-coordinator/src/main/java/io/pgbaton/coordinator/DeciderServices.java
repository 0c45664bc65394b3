package io.pgbaton.coordinator;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.coordinator.adapter.FleetFeed;
import io.pgbaton.coordinator.adapter.RecoveryMetrics;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.decider.Turns;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Creates what the deciders of all clusters share. */
@Singleton
class DeciderServices {

    @Produces
    @Singleton
    Timing timing(CoordinatorConfig config) {
        return new Timing(
                config.lease().ttl(),
                config.lease().margin(),
                config.step().statement(),
                config.step().drain(),
                config.step().promote(),
                config.step().acknowledge(),
                config.switchover().deadline());
    }

    @Produces
    @Singleton
    PermittedPrograms programs(CoordinatorConfig config) {
        return PermittedPrograms.listed(config.programs());
    }

    @Produces
    @Singleton
    RecoveryMetrics metrics(MeterRegistry meters) {
        return new RecoveryMetrics(meters);
    }

    @Produces
    @Singleton
    Turns turns() {
        return new Turns(System::nanoTime);
    }

    @Produces
    @Singleton
    EtcdMirror mirror(EtcdStore store) {
        return new EtcdMirror(store);
    }

    @Produces
    @Singleton
    FleetFeed fleetFeed(EtcdStore store) {
        return new FleetFeed(store);
    }

    @Produces
    @Singleton
    FleetBudget fleetBudget(CoordinatorConfig config, ClusterRegistry clusters, FleetFeed feed) {
        CoordinatorConfig.Fleet fleet = config.fleet();
        return new FleetBudget(
                new FleetBudget.Limits(fleet.most(), fleet.percent(), fleet.window()),
                clusters.elections()::size,
                feed::currentLedger);
    }

    void start(@Observes StartupEvent event, FleetFeed fleetFeed, EtcdMirror mirror) {
        fleetFeed.start();
        mirror.start();
    }

    void stop(
            @Observes @Priority(ShutdownOrder.FEEDS) ShutdownEvent event,
            FleetFeed fleetFeed,
            EtcdMirror mirror) {
        fleetFeed.close();
        mirror.close();
    }
}
