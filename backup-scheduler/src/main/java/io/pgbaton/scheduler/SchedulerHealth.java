package io.pgbaton.scheduler;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/**
 * Liveness check of the backup-scheduler. Reports only that the process is running, and checks no
 * dependency.
 */
@Liveness
@ApplicationScoped
class SchedulerHealth implements HealthCheck {

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.up("backup-scheduler");
    }
}
