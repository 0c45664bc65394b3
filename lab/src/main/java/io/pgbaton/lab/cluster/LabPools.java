package io.pgbaton.lab.cluster;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.Endpoints;
import io.pgbaton.lab.server.ServiceKind;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Reads the status of the lab's pools from the pool-configurators. */
public final class LabPools {
    private LabPools() {}

    /** Waits until no configurator has a command left to send. */
    public static void awaitSettled(Lab lab) {
        ServiceKind kind = ServiceKind.POOL_CONFIGURATOR;
        long count =
                lab.plan().services().stream().filter(service -> service.kind() == kind).count();
        for (int i = 1; i <= count; i++) {
            InetSocketAddress address = new InetSocketAddress(kind.address(i), kind.port());
            Await.until(
                    "the pool-configurator at " + address + " to apply its changes",
                    Duration.ofSeconds(60),
                    Duration.ofMillis(50),
                    () ->
                            Endpoints.get(address, "/pools")
                                    .filter(pools ->
                                            pools.contains("\"settled\":true")
                                                    && !pools.contains("\"settled\":false"))
                                    .isPresent());
        }
    }
}
