package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabMigration;
import io.pgbaton.lab.drill.Health;

/** The failover manager that a benchmark measures. pgbaton configures PgBouncer under both. */
enum BenchedManager {
    PATRONI("Patroni"),
    PGBATON("pgbaton");

    private final String label;

    BenchedManager(String label) {
        this.label = label;
    }

    /** Returns the failover manager with which a lab starts. */
    static BenchedManager initialOf(Lab lab) {
        return lab.plan().has(LabPlan.Extra.PATRONI) ? PATRONI : PGBATON;
    }

    String label() {
        return label;
    }

    /** Waits until all standbys stream, and as many are synchronous as this manager uses. */
    void awaitHealth(Lab lab) {
        switch (this) {
            case PATRONI -> new LabMigration(lab).awaitReplication(1);
            case PGBATON -> Health.await(lab);
        }
    }

    /** Starts a killed node as its host would at boot. */
    void boot(Lab lab, String node) {
        switch (this) {
            case PATRONI -> lab.start(node);
            case PGBATON -> lab.restart(node);
        }
    }
}
