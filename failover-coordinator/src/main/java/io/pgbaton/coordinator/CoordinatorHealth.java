package io.pgbaton.coordinator;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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

    private final Coordinator coordinator;

    @Inject
    CoordinatorHealth(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("store")
                .status(coordinator.ready())
                .withData("etcd answers", coordinator.isEtcdReachable())
                .withData("decides", String.join(",", coordinator.decidedClusters()))
                .build();
    }
}
