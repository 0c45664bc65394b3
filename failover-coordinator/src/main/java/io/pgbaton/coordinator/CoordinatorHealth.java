package io.pgbaton.coordinator;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Reports the service as ready once etcd has been read. While etcd is unreachable, the service
 * keeps running but makes no decisions.
 */
@Readiness
@ApplicationScoped
public class CoordinatorHealth implements HealthCheck {

    private final Elections elections;
    private final ClusterRegistry clusters;

    CoordinatorHealth(Elections elections, ClusterRegistry clusters) {
        this.elections = elections;
        this.clusters = clusters;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("store")
                .status(elections.feed().loaded())
                .withData("etcd answers", elections.feed().fresh())
                .withData("decides", String.join(",", clusters.decidedClusters()))
                .build();
    }
}
