package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.ServiceKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The roles of the hosts at the start of a round.
 *
 * @param primary the primary according to the sealed topology
 * @param decider the coordinator that is the decider
 * @param pendingStarts killed services that may still be restarting after the round
 * @param recordForecast records the forecast again, for a fault that has a second stage
 */
public record ClusterRoles(
        Lab lab,
        String primary,
        String decider,
        PendingStarts pendingStarts,
        Runnable recordForecast) {

    /** Returns the names of all nodes except the primary. */
    public List<String> standbys() {
        return lab.nodes().stream()
                .map(PostgresServer::name)
                .filter(node -> !node.equals(primary))
                .toList();
    }

    List<String> monitors() {
        return services(ServiceKind.HEALTH_MONITOR);
    }

    /** Returns the names of the coordinators, with the decider first. */
    List<String> coordinators() {
        List<String> all = new ArrayList<>(services(ServiceKind.FAILOVER_COORDINATOR));
        all.remove(decider);
        all.addFirst(decider);
        return all;
    }

    private List<String> services(ServiceKind kind) {
        return lab.plan().services().stream()
                .filter(service -> service.kind() == kind)
                .map(service -> kind.serverName(service.instance()))
                .toList();
    }
}
