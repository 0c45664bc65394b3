package io.pgbaton.monitor;

import io.pgbaton.cluster.store.Store.StoreHealth;
import io.smallrye.health.api.Wellness;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Provides the health-monitor's health endpoints. The monitor remains ready while a node, etcd or
 * Kafka is down.
 */
@ApplicationScoped
class HealthChecks {

    private final MonitorService monitor;

    HealthChecks(MonitorService monitor) {
        this.monitor = monitor;
    }

    /**
     * Reports the monitor as ready once it has read the clusters from etcd. From then on it probes
     * every declared node.
     */
    @Produces
    @Readiness
    HealthCheck clustersLoaded() {
        return () ->
                HealthCheckResponse.named("store listed").status(monitor.clustersLoaded()).build();
    }

    /**
     * Reports at {@code /q/health/well} whether etcd has a quorum, and which of its members
     * respond.
     */
    @Produces
    @Wellness
    HealthCheck quorum() {
        return () -> {
            StoreHealth store = monitor.storeHealth();
            return HealthCheckResponse.named("etcd quorum")
                    .status(store.quorum())
                    .withData("reachable", String.join(",", store.reachable()))
                    .withData("unreachable", String.join(",", store.unreachable()))
                    .build();
        };
    }

    /**
     * Reports at {@code /q/health/well} whether each node can be probed, with the remedy for each
     * one that cannot.
     */
    @Produces
    @Wellness
    HealthCheck asked() {
        return () -> {
            var problems = monitor.unprobedNodes();
            var response =
                    HealthCheckResponse.named("nodes can be asked").status(problems.isEmpty());
            problems.forEach(response::withData);
            return response.build();
        };
    }

    /** Reports at {@code /q/health/well} whether the monitor itself gets enough CPU time. */
    @Produces
    @Wellness
    HealthCheck notOverloaded() {
        return () ->
                HealthCheckResponse.named("not overloaded").status(!monitor.isOverloaded()).build();
    }
}
