package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.readiness.ProfileReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Finds the primary's unlogged tables, whose rows no standby has, for the report of a dry run. */
record UnloggedTables(RecoveryContext context, String primary) {

    /** The time after which no further database is opened, because the decider's thread waits. */
    private static final Duration BUDGET = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int CONCURRENT_LOGINS = 4;
    private static final int NAMES_SHOWN = 10;

    private static final String DATABASES =
            "select datname from pg_catalog.pg_database where datallowconn and not datistemplate order by 1";
    private static final String TABLES =
            """
            select pg_catalog.format('%I.%I.%I', pg_catalog.current_database(), n.nspname, c.relname)
              from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
             where c.relpersistence = 'u' and c.relkind = 'r' order by 1\
            """;

    /** The tables of one database; empty if it could not be read. */
    private record Found(String database, Optional<List<String>> tables) {}

    /**
     * Adds a note that names the tables, and the databases that were not checked, if there are any.
     */
    SwitchoverReport addTo(SwitchoverReport report) {
        List<String> databases = query(ControlSession.DATABASE, DATABASES).orElse(null);
        if (databases == null) {
            return note(
                    report,
                    "not checked for unlogged tables, because the databases cannot be listed");
        }
        long deadline = System.nanoTime() + BUDGET.toNanos();
        List<String> tables = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        databases.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                CONCURRENT_LOGINS,
                                database ->
                                        new Found(
                                                database,
                                                System.nanoTime() - deadline < 0
                                                        ? query(database, TABLES)
                                                        : Optional.empty())))
                .forEach(found ->
                        found.tables()
                                .ifPresentOrElse(
                                        tables::addAll, () -> unchecked.add(found.database())));
        List<String> notes = new ArrayList<>();
        if (!tables.isEmpty()) {
            notes.add(
                    "these unlogged tables will be empty on the new primary: " + abridged(tables));
        }
        if (!unchecked.isEmpty()) {
            notes.add(
                    "these databases were not checked for unlogged tables: " + abridged(unchecked));
        }
        return notes.isEmpty() ? report : note(report, String.join("; ", notes));
    }

    private static SwitchoverReport note(SwitchoverReport report, String text) {
        return report.with(new SwitchoverReport.Check("unlogged", true, text));
    }

    private static String abridged(List<String> names) {
        int more = names.size() - NAMES_SHOWN;
        String shown =
                String.join(", ", more > 0 ? names.subList(0, NAMES_SHOWN) : names)
                        .replaceAll("\\p{Cntrl}", "?");
        return more > 0 ? shown + " and " + more + " more" : shown;
    }

    /**
     * The owner of a database controls its {@code search_path}, so the query uses only the catalog.
     */
    private Optional<List<String>> query(String database, String sql) {
        Login login = Login.readOnly(context.spec().credentials().control(), database);
        try (Session session =
                context.dialer()
                        .connect(context.spec().nodeOrThrow(primary).address(), login, TIMEOUT)) {
            new ProfileReader(TIMEOUT).begin(session);
            return Optional.of(session.query(sql, TIMEOUT).firstColumn());
        } catch (NodeException e) {
            return Optional.empty();
        }
    }
}
