package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.operations.upgrade.Difference.Kind;
import io.pgbaton.operations.upgrade.SchemaChanges.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares template databases during a major upgrade. An open connection to a template blocks
 * {@code create database}, so templates are not replicated, and are compared over short-lived
 * connections ({@code template.sql}).
 */
final class Templates {

    /**
     * The schema of the upgrade's functions in a template. It has its own name because new
     * databases inherit it, and must not appear to take part in the upgrade.
     */
    static final String SCHEMA = "pgbaton_template";

    /** Tests whether a superuser has run the upgrade's grants in a template. */
    static final String GRANTED = "select to_regnamespace('" + SCHEMA + "') is not null";

    static final String DATABASES =
            "select datname from pg_database where datallowconn and datistemplate order by 1";

    private static final String ALL = "select datname from pg_database where datallowconn";

    private Templates() {}

    /** Records the baseline of the catalogs in each template that pgbaton can access. */
    static void recordBaseline(Question side) throws NodeException {
        for (String database : names(side, DATABASES)) {
            if (hasUpgradeSchema(side, database)) {
                write(side, database, "select " + SCHEMA + ".remember()");
            }
        }
    }

    /**
     * Drops the upgrade's schema from the templates, and from the databases that were created from
     * them.
     */
    static void dropUpgradeSchema(Question side) throws NodeException {
        for (String database : names(side, ALL)) {
            if (hasUpgradeSchema(side, database)) {
                write(side, database, "drop schema " + SCHEMA + " cascade");
            }
        }
    }

    /** Returns what differs, or cannot be compared, in the templates that exist on both sides. */
    static List<Difference> between(Question serving, Question follower) throws NodeException {
        List<String> both = new ArrayList<>(names(serving, DATABASES));
        both.retainAll(names(follower, DATABASES));
        List<Difference> found = new ArrayList<>();
        for (String database : both) {
            Optional<String> here = catalogColumns(serving, database);
            Optional<String> there = catalogColumns(follower, database);
            if (here.isEmpty() || there.isEmpty()) {
                found.add(new Difference(Kind.UNSEEN, "contents of database " + database));
                continue;
            }
            SchemaChanges.unequal(
                            sums(serving, database, "changes(" + Sql.literal(there.get()) + ")"),
                            sums(follower, database, "changes(" + Sql.literal(here.get()) + ")"))
                    .forEach(name ->
                            found.add(
                                    new Difference(
                                            Kind.CHANGED,
                                            SchemaChanges.qualifyWithDatabase(database, name))));
            found.addAll(rows(database, serving, follower));
        }
        return found;
    }

    private static List<Difference> rows(String database, Question serving, Question follower)
            throws NodeException {
        Map<String, String> here = sums(serving, database, "contents()");
        Map<String, String> there = sums(follower, database, "contents()");
        List<Difference> found = new ArrayList<>();
        here.forEach((table, sum) -> {
            String name = RowComparison.name(database, table);
            // A table that the other side lacks is already reported as a catalog change.
            String other = there.getOrDefault(table, sum);
            if (sum.isEmpty() || other.isEmpty()) {
                found.add(new Difference(Kind.UNSEEN, name));
            } else if (!sum.equals(other)) {
                found.add(new Difference(Kind.CHANGED, name));
            }
        });
        return found;
    }

    /**
     * Returns the catalog columns that this side's version has, or empty if no baseline was
     * recorded.
     */
    private static Optional<String> catalogColumns(Question side, String database)
            throws NodeException {
        return hasUpgradeSchema(side, database)
                ? Optional.ofNullable(
                        side.ask(database, "select " + SCHEMA + ".known()::text").single())
                : Optional.empty();
    }

    private static Map<String, String> sums(Question side, String database, String function)
            throws NodeException {
        return SchemaChanges.byName(
                side.ask(database, "select name, sum from " + SCHEMA + "." + function));
    }

    private static void write(Question side, String database, String statement)
            throws NodeException {
        side.ask(
                database,
                "begin read write; set local synchronous_commit = local; set local client_min_messages = warning; "
                        + statement
                        + "; commit");
    }

    private static List<String> names(Question side, String query) throws NodeException {
        return side.ask(ControlSession.DATABASE, query).firstColumn();
    }

    /**
     * Returns whether the upgrade's schema exists in a database. Returns false if pgbaton cannot
     * connect to it.
     */
    private static boolean hasUpgradeSchema(Question side, String database) {
        try {
            return side.ask(database, GRANTED).isTrue();
        } catch (NodeException e) {
            return false;
        }
    }
}
