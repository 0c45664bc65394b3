package io.pgbaton.http;

import io.pgbaton.cluster.time.MainLoops;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** Reports a service as live while its main loops advance. It checks no other server. */
@Liveness
@Startup
@ApplicationScoped
public class LivenessCheck implements HealthCheck {

    private final String service;

    LivenessCheck(@ConfigProperty(name = "quarkus.application.name") String service) {
        this.service = service;
        MainLoops.shared().startWatchdog();
    }

    @Override
    public HealthCheckResponse call() {
        List<String> stopped = MainLoops.shared().stopped();
        return stopped.isEmpty()
                ? HealthCheckResponse.up(service)
                : HealthCheckResponse.named(service)
                        .down()
                        .withData("stopped", String.join(",", stopped))
                        .build();
    }
}
