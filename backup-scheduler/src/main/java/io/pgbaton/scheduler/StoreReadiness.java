package io.pgbaton.scheduler;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Readiness check that passes once etcd has been read. Until then the scheduler does not know which
 * clusters have backups configured.
 */
@Readiness
@ApplicationScoped
class StoreReadiness implements HealthCheck {

    private final SchedulerService service;

    StoreReadiness(SchedulerService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("etcd").status(service.loaded()).build();
    }
}
