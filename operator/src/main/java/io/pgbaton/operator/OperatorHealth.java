package io.pgbaton.operator;

import io.pgbaton.cluster.time.MainLoops;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** Provides the operator's liveness check. */
@ApplicationScoped
class OperatorHealth {

    @Produces
    @Liveness
    HealthCheck alive() {
        return () ->
                HealthCheckResponse.named("operator")
                        .status(MainLoops.shared().stopped().isEmpty())
                        .build();
    }
}
