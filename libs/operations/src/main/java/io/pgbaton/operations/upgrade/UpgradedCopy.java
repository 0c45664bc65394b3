package io.pgbaton.operations.upgrade;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.Program.Limit;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.backup.restore.CopyServer;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.connect.node.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a base backup into a data directory of another major version, consuming the backup. The
 * backup replays the primary's WAL exactly up to the point where logical replication takes over,
 * and is then upgraded with {@code pg_upgrade --link}.
 *
 * @param copy the base backup, on which no server has run yet
 * @param newDataDirectory the new data directory, on the same file system
 * @param to the new major version
 */
public record UpgradedCopy(Path copy, Path newDataDirectory, int to) {

    private static final List<String> FILES =
            List.of("postgresql.conf", "postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf");

    /**
     * The suffix under which the cluster's own configuration files are set aside during the
     * conversion.
     */
    private static final String ORIGINAL_SUFFIX = ".cluster";

    private static final String SUPERUSER = "select rolname from pg_roles where oid = 10";
    private static final String DATABASES = "select datname from pg_database where datallowconn";

    /**
     * Removes the column option {@code pg_attver}, which 17.12 sets and versions of 18 before 18.7
     * do not know. Otherwise pg_upgrade fails with 'unrecognized parameter "pg_attver"'.
     */
    private static final String UNMARK =
            """
            set allow_system_table_mods = on;
            update pg_attribute
               set attoptions = (select nullif(array_agg(o), '{}') from unnest(attoptions) o
                                  where o not like 'pg_attver=%')
             where attoptions::text like '%pg_attver=%'\
            """;

    private static final Pattern EPOCH = Pattern.compile("NextXID:\\s+(\\d+):");

    /** Selects the settings that the cluster's servers require (grants.sql). */
    private static final String NEEDS = "select configuration from pgbaton_upgrade.needed";

    private static final String INTO_DIRECTORY = "cd \"$1\" && shift && exec \"$@\"";

    /**
     * A copy that has finished WAL replay and can be upgraded.
     *
     * @param superuser the name of the bootstrap superuser
     * @param needs the settings without which a server cannot load the schema
     */
    public record Replayed(String superuser, String needs) {}

    /**
     * Replays the primary's WAL up to the given LSN. The record that begins at that LSN is
     * excluded, because a logical slot created there sends it.
     *
     * @param connection the connection string of the primary
     * @param slot the slot that has retained the primary's WAL since before the backup
     * @param known a role that can log in, used to detect the end of recovery
     */
    public Replayed replay(String connection, String slot, Lsn end, String known) {
        ServerPrograms programs = ServerPrograms.of(copy);
        long megabytes = Math.max(80, 2 * programs.segmentSize(copy) >> 20);
        setAside(copy);
        new IsolatedServerConfig(copy).configure(megabytes, "");
        IsolatedServerConfig.write(
                copy.resolve("postgresql.auto.conf"),
                """
                primary_conninfo = '%s'
                primary_slot_name = '%s'
                recovery_target_lsn = '%s'
                recovery_target_inclusive = off
                recovery_target_action = promote
                """
                        .formatted(IsolatedServerConfig.quoted(connection), slot, end));
        IsolatedServerConfig.write(copy.resolve("standby.signal"), "");
        try (CopyServer server = CopyServer.start(copy, programs, false)) {
            String superuser = server.awaitReadyAndQuery(known, SUPERUSER);
            IsolatedServerConfig.write(copy.resolve("postgresql.auto.conf"), "");
            removeAttverOptions(server, superuser);
            // The functions that were stored when the upgrade started may record no settings.
            return new Replayed(
                    superuser, server.tryQuery(superuser, "postgres", NEEDS).orElse(""));
        }
    }

    /**
     * Removes the {@code pg_attver} option from all columns, so that the new version accepts them.
     */
    static void removeAttverOptions(CopyServer server, String superuser) {
        for (String database : ask(server, superuser, "postgres", DATABASES).lines().toList()) {
            ask(server, superuser, database, UNMARK);
        }
    }

    /**
     * Runs pg_upgrade to create the new version's data directory. The copy is unusable afterwards.
     *
     * @throws UpgradeRefused if pg_upgrade rejects the copy, which is then unchanged
     */
    public void upgrade(Replayed replayed) throws IOException {
        ServerPrograms from = ServerPrograms.of(copy);
        ServerPrograms next = ServerPrograms.ofVersion(Integer.toString(to));
        boolean checksums =
                !require(Program.run(List.of(from.path("pg_controldata"), "--pgdata=" + copy)))
                        .matches("(?s).*Data page checksum version:\\s+0\\b.*");
        List<String> initdb =
                new ArrayList<>(
                        List.of(
                                next.path("initdb"),
                                "--pgdata=" + newDataDirectory,
                                "--username=" + replayed.superuser(),
                                "--encoding=UTF8",
                                "--locale=C",
                                "--wal-segsize=" + (from.segmentSize(copy) >> 20),
                                "--auth=trust",
                                "--no-sync"));
        if (checksums) {
            initdb.add("--data-checksums");
        } else if (to >= 18) {
            // Earlier versions have no checksums by default, and lack this option.
            initdb.add("--no-data-checksums");
        }
        require(Program.run(initdb));
        for (Path data : List.of(copy, newDataDirectory)) {
            IsolatedServerConfig.write(
                    data.resolve("postgresql.auto.conf"),
                    "max_worker_processes = 0\n" + replayed.needs());
        }
        Path sockets = CopyOwner.createPrivateDirectory(Files.createTempDirectory("pgbaton"));
        try {
            Program.Result ended =
                    Program.run(
                            List.of(
                                    "sh",
                                    "-c",
                                    INTO_DIRECTORY,
                                    "-",
                                    newDataDirectory.toString(),
                                    next.path("pg_upgrade"),
                                    "--link",
                                    "--old-bindir=" + folder(from),
                                    "--new-bindir=" + folder(next),
                                    "--old-datadir=" + copy,
                                    "--new-datadir=" + newDataDirectory,
                                    "--username=" + replayed.superuser(),
                                    "--socketdir=" + sockets,
                                    "--old-port=50432",
                                    "--new-port=50433"),
                            Map.of(),
                            Limit.WORK);
            if (!ended.succeeded()) {
                throw new UpgradeRefused(PgUpgradeFailure.of(newDataDirectory, ended));
            }
        } finally {
            Files.deleteIfExists(sockets);
        }
        advanceXidEpoch(next);
        restoreConfigFiles();
    }

    /**
     * Advances the transaction ID epoch, so that new IDs are above those that the old version
     * assigns in the meantime. Otherwise a consumer that reads an outbox table by transaction ID
     * would skip new rows.
     */
    private void advanceXidEpoch(ServerPrograms next) {
        String control =
                require(
                        Program.run(
                                List.of(
                                        next.path("pg_controldata"),
                                        "--pgdata=" + newDataDirectory)));
        Matcher epoch = EPOCH.matcher(control);
        if (!epoch.find()) {
            throw new BackupException(
                    "cannot find NextXID in the output of pg_controldata: " + control);
        }
        require(
                Program.run(
                        List.of(
                                next.path("pg_resetwal"),
                                "--epoch=" + (Long.parseLong(epoch.group(1)) + 1),
                                "--pgdata=" + newDataDirectory)));
    }

    /**
     * Moves the cluster's own configuration files into the new data directory. If the cluster keeps
     * a file elsewhere, the one that initdb created is deleted.
     */
    private void restoreConfigFiles() throws IOException {
        for (String file : FILES) {
            Path cluster = copy.resolve(file + ORIGINAL_SUFFIX);
            Files.deleteIfExists(newDataDirectory.resolve(file));
            if (Files.exists(cluster) && !file.equals("postgresql.auto.conf")) {
                Files.move(cluster, newDataDirectory.resolve(file));
            }
        }
    }

    private static String ask(CopyServer server, String user, String database, String query) {
        return server.tryQuery(user, database, query)
                .orElseThrow(() ->
                        new BackupException(
                                "a query on the copy failed in database "
                                        + Sql.literal(database)
                                        + ": "
                                        + server.startupError()));
    }

    private static String folder(ServerPrograms programs) {
        return programs.path("postgres").replaceFirst("/?postgres$", "");
    }

    private static String require(Program.Result ended) {
        if (!ended.succeeded()) {
            throw new BackupException(ended.output().strip());
        }
        return ended.output();
    }

    private static void setAside(Path data) {
        try {
            for (String file : FILES) {
                if (Files.exists(data.resolve(file))) {
                    Files.move(
                            data.resolve(file),
                            data.resolve(file + ORIGINAL_SUFFIX),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw IsolatedServerConfig.unwritten(data, e);
        }
    }
}
