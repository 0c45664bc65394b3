package io.pgbaton.lab.command;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.ArchiveRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Properties;

/**
 * Runs {@code demo --backup}: a scheduled backup, a failover, a drill, and a restore to a time
 * between the failed primary's last commit and the next one. Then drops a table while clients
 * write, and restores the cluster in place to just before the drop.
 */
final class BackupDemo {

    /**
     * The minimum lead time for the scheduled backup. Schedules have a resolution of one minute,
     * and applying the changed file takes a few seconds.
     */
    private static final Duration MIN_LEAD_TIME = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final Lab lab;
    private final MarkerRows markerRows;

    private BackupDemo(Lab lab) {
        this.lab = lab;
        this.markerRows = new MarkerRows(lab);
    }

    /** Starts a lab with WAL archiving, a backup-scheduler and one pool. */
    static Lab start(LabOptions options) {
        if (!options.plain() || options.nodes() < 3 || options.nodes() > 4) {
            throw new LabFailure(
                    "the backup demo needs 3 or 4 PostgreSQL nodes and the default lab layout",
                    "Use --nodes 3 or 4, and omit --colocated, --regions and --tls.");
        }
        Screen.print(
                "starting %d PostgreSQL nodes with WAL archiving, etcd, Kafka, PgBouncer, 6 services"
                        .formatted(options.nodes()));
        return options.versioned(
                        Lab.builder()
                                .withoutPools(options.nodes())
                                .pgbouncer(true)
                                .configurators(1)
                                .schedulers(1)
                                .with(LabPlan.Extra.PGBACKREST)
                                .progress(Screen::detail))
                .start();
    }

    /** Runs the demo, and returns whether all results were as expected. */
    static boolean run(Lab lab) {
        return new BackupDemo(lab).runSteps();
    }

    private boolean runSteps() {
        backup();
        String old = lab.primary().orElseThrow().name();
        markerRows.create();
        markerRows.commit("first");
        Screen.print("committed the first row on " + old + "; killing its host");
        lab.kill(old);
        Await.until("another primary", TIMEOUT, () -> lab.primary().isPresent());
        markerRows.await("first");
        Instant between = Instant.now().truncatedTo(ChronoUnit.MICROS);
        markerRows.commit("second");
        Screen.print(
                "%s is the new primary and has committed the second row; the recovery target between the two commits is %s"
                        .formatted(lab.primary().orElseThrow().name(), between));
        show("drill", "now");
        show("restore", "--to", markerRows.folder().toString(), "--time", between.toString());
        show("backup", "list");
        List<String> found = markerRows.restored();
        boolean succeeded = found.equals(List.of("first"));
        Screen.print(
                "the restored copy has %s: %s"
                        .formatted(
                                found,
                                succeeded
                                        ? "the first commit but not the second, as expected"
                                        : "WRONG"));
        lab.restart(old);
        return succeeded && restoreEarlierState();
    }

    private boolean restoreEarlierState() {
        try (LoadClient load =
                LoadClient.start(() -> lab.pgbouncer().connect(new Properties()), 4, 100)) {
            Await.until("clients to write", TIMEOUT, () -> load.acknowledgedCount() > 100);
            Instant before = Instant.now().truncatedTo(ChronoUnit.MICROS);
            markerRows.drop();
            Screen.print("dropped the table while clients write, to simulate a mistake");
            show(
                    "restore",
                    "--in-place",
                    "--time",
                    before.toString(),
                    "--confirm",
                    LabClusterFile.CLUSTER);
            long then = load.acknowledgedCount();
            Await.until(
                    "clients to write again", TIMEOUT, () -> load.acknowledgedCount() > then + 100);
        }
        List<String> found = markerRows.live();
        boolean succeeded = found.equals(List.of("first", "second"));
        Screen.print(
                "clients are writing again through the same PgBouncer; the table has %s: %s"
                        .formatted(found, succeeded ? "as before the drop" : "WRONG"));
        return succeeded;
    }

    private void backup() {
        Instant due =
                Instant.now()
                        .plus(MIN_LEAD_TIME)
                        .truncatedTo(ChronoUnit.MINUTES)
                        .plus(1, ChronoUnit.MINUTES);
        var time = due.atZone(ZoneOffset.UTC);
        String schedule = "%d %d * * *".formatted(time.getMinute(), time.getHour());
        Screen.print("pgbaton apply: scheduling a backup for " + due);
        LabAdoption.reapply(lab, text -> text.replace(ArchiveRepository.SCHEDULE, schedule));
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        var key = BackupKeys.run(LabClusterFile.CLUSTER, RunKind.BACKUP);
        Await.until(
                "the backup scheduled for " + due,
                TIMEOUT,
                () -> etcd.get(key).filter(BackupRun::hasEnded).isPresent());
        BackupRun run = etcd.get(key).orElseThrow();
        Screen.print(
                "backup %s, requested by the %s: %s"
                        .formatted(
                                run.state() == BackupRun.State.DONE ? "done" : "FAILED",
                                run.author(),
                                run.answer()));
    }

    private void show(String... command) {
        Screen.print("pgbaton " + String.join(" ", command));
        Screen.show(LabAdoption.cli(lab, command));
    }
}
