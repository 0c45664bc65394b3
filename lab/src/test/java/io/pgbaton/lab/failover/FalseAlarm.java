package io.pgbaton.lab.failover;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.server.PostgresServer;
import java.util.List;

/**
 * Simulates a running primary that appears to be down, while only the coordinators cannot reach one
 * voter. The primary is declared failed and is fenced, but too few voters can be revoked to promote
 * a standby [H1].
 */
final class FalseAlarm {

    private static final List<String> BLIND = List.of("monitor-a", "monitor-b");
    private static final List<String> DECIDERS =
            List.of("coordinator-1", "coordinator-2", "coordinator-3");

    private final Lab lab;
    private final String primary;
    private final List<String> standbys;

    /**
     * Creates the scenario without starting it.
     *
     * @param primary the name of the current primary
     */
    FalseAlarm(Lab lab, String primary) {
        this.lab = lab;
        this.primary = primary;
        this.standbys =
                lab.nodes().stream()
                        .map(PostgresServer::name)
                        .filter(node -> !node.equals(primary))
                        .toList();
    }

    /**
     * Disconnects the primary from a majority of the vantages and from all standbys, and
     * disconnects one standby from the coordinators.
     */
    void raise() {
        DECIDERS.forEach(decider -> lab.cutBetween(decider, standbys.getLast()));
        standbys.forEach(standby -> lab.cutBetween(standby, primary));
        BLIND.forEach(monitor -> lab.cutBetween(monitor, primary));
    }

    /** Reconnects the primary. The coordinators still cannot reach the one standby. */
    void reconnectPrimary() {
        BLIND.forEach(monitor -> lab.healBetween(monitor, primary));
        standbys.forEach(standby -> lab.healBetween(standby, primary));
    }

    /** Reconnects the standby to the coordinators. */
    void end() {
        DECIDERS.forEach(decider -> lab.healBetween(decider, standbys.getLast()));
    }
}
