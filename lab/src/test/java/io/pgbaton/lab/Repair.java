package io.pgbaton.lab;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;

/** Restores a lab to a healthy state after a failed test. */
final class Repair {

    private static final Duration FAILOVER = Duration.ofSeconds(30);

    private final Lab lab;

    Repair(Lab lab) {
        this.lab = lab;
    }

    /**
     * Reconnects, thaws and starts all hosts, and clears the hold and the failover history that
     * could block a failover. Database nodes that are down are recloned from the primary.
     *
     * @throws LabFailure if the cluster does not become healthy
     */
    void repairAll() {
        lab.healAll();
        lab.hosts().stream().filter(h -> lab.state(h) == HostState.FROZEN).forEach(lab::thaw);
        List<String> nodes = lab.nodes().stream().map(PostgresServer::name).toList();
        lab.hosts().stream().filter(host -> !nodes.contains(host)).forEach(lab::start);
        new EtcdJsonClient(lab).put(Key.fleet(), FleetLedger.EMPTY);
        LabAdoption.cli(lab, "release");
        String primary = primary(nodes);
        for (String node : nodes) {
            if (lab.state(node) == HostState.DOWN) {
                lab.reclone(node, primary);
            }
        }
        Health.await(lab);
    }

    /**
     * Returns the name of the primary, after waiting for a failover that may be in progress. If no
     * primary appears, starts all nodes and waits again.
     */
    private String primary(List<String> nodes) {
        try {
            Await.until("a failover", FAILOVER, () -> lab.primary().isPresent());
        } catch (LabFailure e) {
            nodes.forEach(lab::start);
            Await.until("one node to take writes", FAILOVER, () -> lab.primary().isPresent());
        }
        return lab.primary().orElseThrow().name();
    }
}
