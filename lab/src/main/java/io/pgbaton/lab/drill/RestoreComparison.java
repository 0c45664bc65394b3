package io.pgbaton.lab.drill;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.BusyProfile;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restores a busy lab's backup and WAL with pgbaton and with plain pgBackRest, and measures both.
 */
public final class RestoreComparison {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Without checkpoints and their full-page images, pgbench would need half an hour for its WAL.
     */
    private static final long CHECKPOINT_DISTANCE = 512L << 20;

    private static final String CHECKSUM =
            "select count(*) || ' ' || sum(delta) from pgbench_history";

    private final Lab lab;
    private final Path data;
    private final Path file;
    private final String expected;

    private RestoreComparison(Lab lab, String expected) {
        this.lab = lab;
        Path directory = lab.run().make(lab.run().of("restored"));
        Machine.giveToPostgres(directory);
        this.data = directory.resolve("data");
        this.file = LabClusterFile.write(lab, "0s");
        this.expected = expected;
    }

    /**
     * Takes a backup, has pgbench write WAL, and then stops all of the lab's hosts, so that they do
     * not disturb the measurements.
     */
    public static RestoreComparison prepare(Lab lab, long walBytes) {
        PostgresServer primary = lab.primary().orElseThrow();
        LabAdoption.cli(lab, "backup", "now");
        String start = select(primary, "select pg_current_wal_lsn()");
        try (BusyLoad _ = BusyLoad.start(lab)) {
            for (long bytes = CHECKPOINT_DISTANCE;
                    bytes <= walBytes;
                    bytes += CHECKPOINT_DISTANCE) {
                String reached =
                        "select pg_current_wal_lsn() >= '%s'::pg_lsn + %d".formatted(start, bytes);
                Await.until(
                        "pgbench to write its WAL",
                        TIMEOUT,
                        Duration.ofSeconds(1),
                        () -> holds(primary, reached));
                primary.asSuperuser("checkpoint");
            }
        }
        // Waits for the transactions that were committing when pgbench was stopped.
        primary.asSuperuser("\\connect orders\nbegin; lock pgbench_history; commit;");
        String expected = select(primary, CHECKSUM);
        String archived =
                "select coalesce(last_archived_wal, '') >= '%s' from pg_stat_archiver"
                        .formatted(select(primary, "select pg_walfile_name(pg_current_wal_lsn())"));
        primary.asSuperuser("select pg_switch_wal()");
        Await.until(
                "the last commit to be archived",
                TIMEOUT,
                Duration.ofSeconds(1),
                () -> holds(primary, archived));
        RestoreComparison comparison = new RestoreComparison(lab, expected);
        lab.hosts().forEach(lab::kill);
        return comparison;
    }

    /** Returns how long {@code pgbaton restore --to} takes. */
    public Duration withPgbaton() {
        long start = begin();
        LabAdoption.cli(lab, "restore", "--to", data.toString(), "--latest", "-f", file.toString());
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        pgCtl("start", "--log=" + data.resolve("log"));
        verifyAndStop();
        return took;
    }

    /**
     * Returns how long pgBackRest and PostgreSQL take until the server accepts writes. They restore
     * and prefetch in parallel, and replay with the cluster's own memory and checkpoint settings.
     */
    public Duration withPgBackRest(int processes) {
        long start = begin();
        String options =
                "--config=%s --stanza=orders --pg1-path=%s --process-max=%d --spool-path=%s"
                        .formatted(
                                lab.repository().files().resolveSibling("nodes.conf"),
                                data,
                                processes,
                                data.resolveSibling("spool"));
        Commands.runAsPostgres(
                "", List.of("sh", "-c", "pgbackrest " + options + " --archive-mode=off restore"));
        RunFolder.writeAtomically(
                data.resolve("postgresql.conf"), new BusyProfile(lab.run()).settings());
        RunFolder.writeAtomically(data.resolve("pg_hba.conf"), "local all all trust\n");
        pgCtl(
                "start",
                "--log=" + data.resolve("log"),
                "--options=-c listen_addresses= -c port=5432 -k %s -c hot_standby=off -c restore_command='pgbackrest %s --archive-async --archive-get-queue-max=1GiB archive-get %%f \"%%p\"'"
                        .formatted(data, options));
        Await.until("the end of recovery", TIMEOUT, POLL_INTERVAL, this::acceptsWrites);
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        verifyAndStop();
        return took;
    }

    private long begin() {
        Commands.run("rm", "-rf", data.toString(), data.resolveSibling("spool").toString());
        Commands.run("sync", "--file-system", file.toString());
        return System.nanoTime();
    }

    private boolean acceptsWrites() {
        try {
            return Files.readAllLines(data.resolve("postmaster.pid")).stream()
                    .anyMatch(line -> line.strip().equals("ready"));
        } catch (IOException e) {
            throw new LabFailure(
                    "the restored server has stopped", "See " + data.resolve("log") + ".", e);
        }
    }

    private void verifyAndStop() {
        String found =
                Commands.runAsPostgres(
                                "",
                                List.of(
                                        lab.programs().folder() + "psql",
                                        "-XAtq",
                                        "--host=" + data,
                                        "--port=5432",
                                        "--command=" + CHECKSUM,
                                        "orders"))
                        .strip();
        pgCtl("stop", "--mode=immediate");
        if (!found.equals(expected)) {
            throw new LabFailure(
                    "the restored data differs: " + found + " instead of " + expected,
                    "This is a defect; please report it.");
        }
    }

    private void pgCtl(String... arguments) {
        Commands.runAsPostgres(
                "",
                Stream.concat(
                                Stream.of(
                                        lab.programs().folder() + "pg_ctl",
                                        "--pgdata=" + data,
                                        "--timeout=" + TIMEOUT.toSeconds()),
                                Stream.of(arguments))
                        .toList());
    }

    private static boolean holds(PostgresServer node, String query) {
        return Boolean.parseBoolean(select(node, "select (" + query + ")::text"));
    }

    private static String select(PostgresServer node, String query) {
        try (Connection connection = node.connect(Role.APP, "orders");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : "";
        } catch (SQLException e) {
            throw new LabFailure(
                    "a query failed on " + node.name() + ": " + e.getMessage(), "See its log.", e);
        }
    }
}
