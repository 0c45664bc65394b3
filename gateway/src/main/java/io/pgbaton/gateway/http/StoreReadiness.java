package io.pgbaton.gateway.http;

import io.pgbaton.gateway.GatewayService;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** Reports the gateway as ready once it has read etcd and therefore has data to show. */
@Readiness
@ApplicationScoped
public class StoreReadiness implements HealthCheck {

    private final GatewayService service;

    StoreReadiness(GatewayService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("store read").status(service.loaded()).build();
    }
}
