package io.pgbaton.pools.adapter.http;

import io.pgbaton.pools.PoolsService;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * The readiness check. The configurator is ready once it has read the clusters from etcd, and from
 * then on applies their declared state.
 */
@Readiness
@ApplicationScoped
public class FeedLoaded implements HealthCheck {

    private final PoolsService service;

    FeedLoaded(PoolsService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("store read")
                .status(service.loaded())
                .withData("pools", service.pools().size())
                .build();
    }
}
