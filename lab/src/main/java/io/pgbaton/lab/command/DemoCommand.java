package io.pgbaton.lab.command;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code demo} command, which kills the primary's host under load and shows the failover. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Start a lab, kill the primary's host under load, and show the failover.")
public final class DemoCommand implements Callable<Integer> {
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);
    private static final int CONNECTIONS = 4;
    private static final int PER_SECOND = 200;
    private static final Duration REPORTED_DOWN = Duration.ofSeconds(15);

    @Mixin private LabOptions options = new LabOptions();

    @Option(names = "--keep", description = "Leave the lab running after the demo.")
    private boolean keep;

    @Option(
            names = "--engine",
            paramLabel = "streaming|patroni",
            description =
                    "Manage the nodes with pgbaton (streaming, the default), or with Patroni behind pgpool-II and PgBouncer.")
    private ClusterSpec.Engine engine = ClusterSpec.Engine.STREAMING;

    @Option(
            names = "--backup",
            description =
                    "Run the backup demo: a backup, a failover, a restore drill and point-in-time recovery.")
    private boolean backup;

    @Option(
            names = "--upgrade",
            description =
                    "Run the upgrade demo: switch to the next major version under load, and back.")
    private boolean upgrade;

    @Option(
            names = "--sites",
            description =
                    "Run the two-site demo: switch over to a second data center and back, then lose the first.")
    private boolean sites;

    @Option(
            names = "--from-patroni",
            description =
                    "Run the migration demo: compare a failover under Patroni with one under pgbaton, and migrate back.")
    private boolean fromPatroni;

    @Override
    public Integer call() throws InterruptedException {
        options.requireServices();
        options.requireSmall("demo");
        Labs.requireNone();
        boolean patroni = engine == ClusterSpec.Engine.PATRONI;
        if (Stream.of(patroni, backup, upgrade, sites, fromPatroni).filter(chosen -> chosen).count()
                > 1) {
            throw new LabFailure(
                    "only one demo can run at a time",
                    "Use one of --engine patroni, --from-patroni, --backup, --upgrade and --sites.");
        }
        Lab lab = start(patroni);
        boolean kept = false;
        try {
            lab.publish();
            boolean succeeded = run(lab, patroni);
            if (keep) {
                lab.keep();
                kept = true;
                Screen.print("the lab is still running. To explore it:");
                LabTour.print(lab);
            }
            return succeeded ? 0 : 1;
        } catch (LabFailure e) {
            throw new LabFailure(
                    e.what(),
                    e.advice() + "\nLogs: " + RunFolder.seenFromOutside(lab.run().logs()),
                    e);
        } finally {
            if (!kept) {
                lab.close();
            }
        }
    }

    private Lab start(boolean patroni) {
        if (sites) {
            return SitesDemo.start(options);
        }
        if (patroni) {
            return PatroniDemo.start(options);
        }
        if (fromPatroni) {
            return MigrationDemo.start(options);
        }
        return backup ? BackupDemo.start(options) : options.startWithoutTraining();
    }

    private boolean run(Lab lab, boolean patroni) throws InterruptedException {
        if (sites) {
            return SitesDemo.run(lab);
        }
        if (patroni) {
            return PatroniDemo.run(lab);
        }
        if (fromPatroni) {
            return new MigrationDemo(lab).run();
        }
        options.adopt(lab);
        Screen.show(LabAdoption.cli(lab, "status"));
        Screen.print("waiting for the newly started JVMs to become idle");
        lab.settle(SETTLE_TIMEOUT);
        return backup ? BackupDemo.run(lab) : upgrade ? UpgradeDemo.run(lab) : drill(lab);
    }

    private static boolean drill(Lab lab) {
        try (FailoverDrill drill = new FailoverDrill(lab, CONNECTIONS, PER_SECOND)) {
            DrillOutcome outcome;
            boolean reported;
            try (EventPrinter printer = EventPrinter.ofFailover()) {
                outcome = drill.run(printer);
                reported = drill.awaitReportedDown(outcome.oldPrimary(), REPORTED_DOWN);
            }
            Screen.print(
                    "%s is %sreported as down"
                            .formatted(outcome.oldPrimary(), reported ? "" : "NOT "));
            Summary.print(outcome, RunFolder.seenFromOutside(lab.run().logs()));
            return outcome.good() && reported;
        }
    }
}
