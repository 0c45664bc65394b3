package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabMigration;
import io.pgbaton.lab.cluster.LabPools;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Supplier;

/**
 * Kills the primary under Patroni, migrates to pgbaton, kills the primary again, and migrates back,
 * all while clients write.
 */
final class MigrationDemo {

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);
    private static final int CONNECTIONS = 4;
    private static final int PER_SECOND = 200;
    private static final String ROW = "%-32s %10s %18s %13s%n";

    private final Lab lab;
    private final StringBuilder table =
            new StringBuilder(ROW.formatted("", "write gap", "failed statements", "lost commits"));
    private boolean succeeded = true;

    MigrationDemo(Lab lab) {
        this.lab = lab;
    }

    /** Starts the lab. */
    static Lab start(LabOptions options) {
        Screen.print("starting 3 Patroni nodes, PgBouncer, 3 etcd members, Kafka, 9 services");
        return options.versioned(
                        Lab.builder()
                                .everything()
                                .gateways(1)
                                .with(Extra.PATRONI)
                                .training(true)
                                .progress(Screen::detail))
                .start();
    }

    /**
     * Runs the demo, and returns whether no commit was lost and no statement failed in a migration.
     */
    boolean run() {
        LabMigration migration = new LabMigration(lab);
        LabAdoption.adopt(lab, "0s");
        migration.awaitReplication(1);
        Screen.show(LabAdoption.cli(lab, "status"));
        lab.start(killPrimary("Patroni"));
        migration.awaitReplication(1);
        migrate("migrate from-patroni", migration::fromPatroni);
        migration.awaitReplication(2);
        lab.restart(killPrimary("pgbaton"));
        migration.awaitReplication(2);
        migrate("migrate to-patroni", migration::toPatroni);
        Screen.show(LabAdoption.cli(lab, "status"));
        Screen.print("results (Patroni ran with its shortest timeouts: ttl 20 s, loop_wait 1 s)");
        Screen.show(table.toString());
        return succeeded;
    }

    /** Measures a failover, and returns the old primary. */
    private String killPrimary(String manager) {
        lab.settle(SETTLE_TIMEOUT);
        Screen.print("killing the primary's host under " + manager + ", while clients write");
        try (FailoverDrill drill =
                FailoverDrill.measuring(lab, CONNECTIONS, PER_SECOND, Lab::kill)) {
            DrillOutcome outcome = drill.run(FailoverDrill.Listener.NONE);
            succeeded &= outcome.good();
            addRow(
                    "primary killed under " + manager,
                    outcome.load(),
                    outcome.lost().map(String::valueOf).orElse("unknown"));
            Screen.print(
                    "the primary is now %s; restarting %s"
                            .formatted(
                                    outcome.sealedPrimary().orElse("unknown"),
                                    outcome.oldPrimary()));
            return outcome.oldPrimary();
        }
    }

    private void migrate(String name, Supplier<String> command) {
        Screen.print("pgbaton " + name + ", while clients write");
        try (LoadClient load =
                LoadClient.start(
                        () -> lab.pgbouncer().connect(new Properties()), CONNECTIONS, PER_SECOND)) {
            awaitWrites(load);
            long began = System.nanoTime();
            Screen.show(command.get());
            LabPools.awaitSettled(lab);
            awaitWrites(load);
            LoadReport report = load.report(began);
            load.stop();
            try (Connection primary = lab.primary().orElseThrow().connect(Role.APP, "orders")) {
                long lost = load.missingOn(primary);
                succeeded &= lost == 0 && report.hasNoErrors();
                addRow(name, report, String.valueOf(lost));
            }
        } catch (SQLException e) {
            throw new LabFailure(
                    "cannot read the clients' rows: " + e.getMessage(),
                    "See the primary's log.",
                    e);
        }
    }

    private static void awaitWrites(LoadClient load) {
        long enough = load.acknowledgedCount() + PER_SECOND;
        Await.until(
                "the clients to write", SETTLE_TIMEOUT, () -> load.acknowledgedCount() >= enough);
    }

    private void addRow(String name, LoadReport load, String lost) {
        table.append(
                ROW.formatted(
                        name,
                        "%.2f s".formatted(load.writeGap().toMillis() / 1e3),
                        load.failedStatements(),
                        lost));
    }
}
