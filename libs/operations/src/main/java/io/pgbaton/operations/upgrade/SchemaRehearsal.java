package io.pgbaton.operations.upgrade;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.Program.Limit;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.backup.restore.CopyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rehearses a major upgrade with the schema of a server on this host, without its data. Runs
 * pg_upgrade on the schema, and publishes it on both versions.
 */
public final class SchemaRehearsal {

    /**
     * The WAL size of the temporary servers, equal to PostgreSQL's default {@code min_wal_size}.
     */
    private static final int MEGABYTES = 80;

    private static final String SUPERUSER = "select rolname from pg_roles where oid = 10";

    private static final String DATABASES =
            "select datname from pg_database where datallowconn and not datistemplate order by 1";

    /**
     * Builds the initdb options for the locale of template1, which new databases inherit by
     * default.
     */
    private static final String LOCALE =
            """
            select concat_ws(chr(10), '--encoding=' || pg_encoding_to_char(encoding),
                             '--lc-collate=' || datcollate, '--lc-ctype=' || datctype,
                             '--locale-provider=' || case datlocprovider when 'c' then 'libc' when 'i' then 'icu' else 'builtin' end,
                             case datlocprovider when 'i' then '--icu-locale=' when 'b' then '--builtin-locale=' end
                               || coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale'))
              from pg_database d where datname = 'template1'\
            """;

    private static final Pattern ERROR_LINE =
            Pattern.compile("(?:.*: )?(?:ERROR|WARNING|FATAL|PANIC):\\s+(.*)");

    private final Path oldDataDirectory;
    private final Map<String, String> connectionEnvironment;
    private final String control;
    private final ServerPrograms from;
    private final int to;
    private final Consumer<String> progress;
    private final Set<String> found = new LinkedHashSet<>();

    /**
     * Prepares a rehearsal.
     *
     * @param oldDataDirectory the data directory of the first temporary server; all other files are
     *     created next to it
     * @param connectionEnvironment the environment variables with which {@code psql} connects to
     *     the server as a superuser
     * @param control the cluster's control role
     * @param from the server's current major version
     * @param to the target major version
     * @param progress called with a description of each step
     */
    public SchemaRehearsal(
            Path oldDataDirectory,
            Map<String, String> connectionEnvironment,
            String control,
            int from,
            int to,
            Consumer<String> progress) {
        this.oldDataDirectory = oldDataDirectory;
        this.connectionEnvironment = connectionEnvironment;
        this.control = control;
        this.from = ServerPrograms.ofVersion(Integer.toString(from));
        this.to = to;
        this.progress = progress;
    }

    /**
     * Runs the rehearsal. Stops its temporary servers afterwards, but leaves their files.
     *
     * @param system the cluster's system identifier
     * @return PostgreSQL's messages about the problems that the upgrade would hit; empty if there
     *     are none
     */
    public List<String> run(String system) {
        progress.accept("reading the schema of the server on this host");
        if (!ask("select system_identifier from pg_control_system()").equals(system)) {
            throw new BackupException(
                    "the server that psql connects to on this host does not belong to the cluster; specify the right socket directory and port: PGHOST=... PGPORT=...");
        }
        String superuser = ask(SUPERUSER);
        String needs = ask("select pgbaton_upgrade.needs()");
        Path schema = oldDataDirectory.resolveSibling("schema.sql");
        require(
                List.of(
                        from.path("pg_dumpall"),
                        "--schema-only",
                        "--no-role-passwords",
                        "--no-subscriptions",
                        "--no-tablespaces",
                        "--file=" + schema));
        List<String> words =
                new ArrayList<>(
                        List.of(
                                from.path("initdb"),
                                "--pgdata=" + oldDataDirectory,
                                "--username=" + superuser,
                                "--auth=trust",
                                "--no-sync"));
        words.addAll(ask(LOCALE).lines().toList());
        require(words);
        new IsolatedServerConfig(oldDataDirectory).configure(MEGABYTES, needs);
        progress.accept("publishing the schema on a temporary server of the current version");
        try (CopyServer server = CopyServer.start(oldDataDirectory, from, false)) {
            server.awaitReadyAndQuery(superuser, "select 1");
            execute(server, superuser, schema);
            found.remove("role \"%s\" already exists".formatted(superuser));
            publish(server, superuser, SideReplication.FORWARD_PUBLICATION);
            UpgradedCopy.removeAttverOptions(server, superuser);
        }
        progress.accept("upgrading the temporary server to PostgreSQL " + to);
        Path made = oldDataDirectory.resolveSibling("new");
        try {
            new UpgradedCopy(oldDataDirectory, made, to)
                    .upgrade(new UpgradedCopy.Replayed(superuser, needs));
        } catch (UpgradeRefused e) {
            found.add(String.valueOf(e.getMessage()));
            return List.copyOf(found);
        } catch (IOException e) {
            throw IsolatedServerConfig.unwritten(made, e);
        }
        new IsolatedServerConfig(made).configure(MEGABYTES, needs);
        progress.accept("publishing the schema on the new version");
        ServerPrograms next = ServerPrograms.ofVersion(Integer.toString(to));
        try (CopyServer server = CopyServer.start(made, next, false)) {
            server.awaitReadyAndQuery(superuser, "select 1");
            publish(server, superuser, SideReplication.REVERSE_PUBLICATION);
        }
        return List.copyOf(found);
    }

    private void publish(CopyServer server, String superuser, String publication) {
        List<String> databases = server.awaitReadyAndQuery(superuser, DATABASES).lines().toList();
        String trial = UpgradeGrants.text("rehearse").replace("${publication}", publication);
        String script =
                databases.stream()
                        .map(UpgradeGrants::connectCommand)
                        .map(connect -> connect + trial)
                        .collect(Collectors.joining());
        Path file = oldDataDirectory.resolveSibling(publication + ".sql");
        String grants = UpgradeGrants.script(control, databases, List.of());
        IsolatedServerConfig.write(file, grants + "\n\\unset ON_ERROR_STOP\n" + script);
        execute(server, superuser, file);
    }

    /** Runs an SQL script, collecting its errors and warnings without stopping at them. */
    private void execute(CopyServer server, String superuser, Path file) {
        server.execute(superuser, "postgres", file, "--output=/dev/null")
                .output()
                .lines()
                .map(ERROR_LINE::matcher)
                .filter(Matcher::matches)
                .forEach(complaint -> found.add(complaint.group(1)));
    }

    private String ask(String query) {
        return require(
                List.of(
                        from.path("psql"),
                        "--no-psqlrc",
                        "--no-align",
                        "--tuples-only",
                        "--dbname=postgres",
                        "--command=" + query));
    }

    private String require(List<String> words) {
        Program.Result ended = Program.run(words, connectionEnvironment, Limit.WORK);
        if (!ended.succeeded()) {
            throw new BackupException(ended.output().strip());
        }
        return ended.output().strip();
    }
}
