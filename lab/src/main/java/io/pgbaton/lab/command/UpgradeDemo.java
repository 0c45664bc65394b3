package io.pgbaton.lab.command;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.OtherMajor;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.PostgresServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/**
 * Runs {@code demo --upgrade}: while clients write, adds servers of the next major version,
 * switches over to them, back, and over again, and then removes the old servers.
 */
final class UpgradeDemo {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int CONNECTIONS = 4;
    private static final int PER_SECOND = 200;

    private final Lab lab;

    private UpgradeDemo(Lab lab) {
        this.lab = lab;
    }

    /** Runs the demo, and returns whether no statement failed and no write was lost. */
    static boolean run(Lab lab) {
        return new UpgradeDemo(lab).runSteps();
    }

    private boolean runSteps() {
        Screen.print("configuring PostgreSQL 18 on each host, as its packages would");
        lab.nodes().forEach(node -> new OtherMajor(node).configure());
        PostgresServer primary = lab.primary().orElseThrow();
        Screen.print("pgbaton major-upgrade grants | psql");
        primary.asSuperuser(LabAdoption.cli(lab, "major-upgrade", "grants"));
        boolean succeeded = true;
        try (LoadClient load =
                LoadClient.start(
                        () -> lab.pgbouncer().connect(new Properties()), CONNECTIONS, PER_SECOND)) {
            Await.until("clients to write", TIMEOUT, () -> load.acknowledgedCount() > PER_SECOND);
            show("major-upgrade", "start", "--to", Integer.toString(PostgresPrograms.NEXT));
            show("major-upgrade", "status");
            List<String> steps =
                    MajorUpgrade.allowsSwitchback(lab.plan().postgres())
                            ? List.of("switchover", "switchback", "switchover")
                            : List.of("switchover");
            for (String step : steps) {
                succeeded &= runUpgradeStep(load, step);
            }
            load.stop();
            succeeded &= reportLostWrites(load);
        }
        show("status");
        show("major-upgrade", "finish", "--confirm", LabClusterFile.CLUSTER);
        return succeeded;
    }

    private boolean runUpgradeStep(LoadClient load, String step) {
        long began = System.nanoTime();
        show("major-upgrade", step);
        long then = load.acknowledgedCount();
        Await.until(
                "clients to write", TIMEOUT, () -> load.acknowledgedCount() > then + PER_SECOND);
        LoadReport report = load.report(began);
        Screen.print(report.sentence() + "; they write to PostgreSQL " + version());
        return report.hasNoErrors();
    }

    private String version() {
        try (Connection client = lab.pgbouncer().connect(new Properties());
                Statement statement = client.createStatement();
                ResultSet row = statement.executeQuery("show server_version")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new LabFailure("clients cannot read: " + e.getMessage(), "See the logs.", e);
        }
    }

    private boolean reportLostWrites(LoadClient load) {
        try (Connection client = lab.pgbouncer().connect(new Properties())) {
            long missing = load.missingOn(client);
            Screen.print(
                    "lost writes: %d of %d acknowledged"
                            .formatted(missing, load.acknowledgedCount()));
            return missing == 0;
        } catch (SQLException e) {
            throw new LabFailure("clients cannot read: " + e.getMessage(), "See the logs.", e);
        }
    }

    private void show(String... command) {
        Screen.print("pgbaton " + String.join(" ", command));
        Screen.show(LabAdoption.cli(lab, command));
    }
}
