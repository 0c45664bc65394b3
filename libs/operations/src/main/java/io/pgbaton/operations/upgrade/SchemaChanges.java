package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The client-visible state of one side of a major upgrade, apart from the replicated rows.
 *
 * @param sums the current hash of each catalog object that has changed since the copy was made
 * @param leftOut the tables whose rows are not replicated to the other side
 * @param written the tables that other sessions wrote to while this side was inactive
 * @param letIn the remote clients that its {@code pg_hba.conf} accepts
 * @param clients its {@code max_connections}
 */
record SchemaChanges(
        Map<String, String> sums,
        List<String> leftOut,
        List<String> written,
        Set<String> letIn,
        int clients) {

    /**
     * The query for a side that has no stored baseline of its catalogs, because an earlier version
     * of pgbaton started the upgrade. It detects fewer differences.
     */
    private static final String LEGACY_QUERY =
            "select name, sum from pgbaton_upgrade.changes() where name <> 'event trigger pgbaton_upgrade'";

    SchemaChanges {
        sums = Map.copyOf(sums);
        leftOut = List.copyOf(leftOut);
        written = List.copyOf(written);
        letIn = Set.copyOf(letIn);
    }

    /** Runs a query in a database of one side's primary. */
    @FunctionalInterface
    interface Question {
        Rows ask(String database, String sql) throws NodeException;
    }

    /**
     * Compares both sides' primaries, and returns the differences that block a switch.
     *
     * @param databases the databases that exist on both sides
     */
    static List<Difference> between(
            Collection<String> databases, Question serving, Question follower)
            throws NodeException {
        Optional<String> here = catalogColumns(serving);
        Optional<String> there = catalogColumns(follower);
        boolean all = here.isPresent() && there.isPresent();
        SchemaChanges follows =
                of(databases, follower, all ? here.map(SchemaChanges::changes) : Optional.empty());
        List<Difference> found =
                of(databases, serving, all ? there.map(SchemaChanges::changes) : Optional.empty())
                        .blockingDifferences(follows);
        for (String database : databases) {
            names(follower, database, "unsubscribed")
                    .forEach(name ->
                            found.add(new Difference(Difference.Kind.LEFT_OUT, "rows of " + name)));
        }
        found.addAll(RepeatedPrechecks.between(databases, serving, follower));
        if (all) {
            if (databases.contains(ControlSession.DATABASE)) {
                found.addAll(passwordDifferences(serving, follower));
                found.addAll(Templates.between(serving, follower));
            }
            Map<String, List<RowComparison.Doubt>> doubts = new TreeMap<>();
            for (String database : databases) {
                doubts.put(database, RowComparison.unverifiedTables(serving, follower, database));
            }
            found.addAll(RowComparison.differences(doubts));
        }
        Set<String> named = new TreeSet<>();
        return found.stream().filter(difference -> named.add(difference.name())).toList();
    }

    /** Returns the roles that exist on both sides with different password secrets. */
    private static List<Difference> passwordDifferences(Question serving, Question follower)
            throws NodeException {
        String query = "select name, sum from pgbaton_upgrade.passwords()";
        Map<String, String> here = byName(serving.ask(ControlSession.DATABASE, query));
        Map<String, String> there = byName(follower.ask(ControlSession.DATABASE, query));
        return unequal(here, there).stream()
                .filter(name -> here.containsKey(name) && there.containsKey(name))
                .map(name -> new Difference(Difference.Kind.PASSWORD, name))
                .toList();
    }

    /** Maps the first column of each row to its last column, with an empty string for null. */
    static Map<String, String> byName(Rows rows) {
        Map<String, String> sums = new TreeMap<>();
        List<String> names = rows.firstColumn();
        for (int row = 0; row < rows.size(); row++) {
            sums.put(names.get(row), rows.textOrEmpty(row, rows.columns().getLast()));
        }
        return sums;
    }

    /**
     * Returns whether both sides have recorded the baseline of their catalogs, from when they were
     * identical.
     */
    static boolean hasBaseline(Question one, Question other) throws NodeException {
        return catalogColumns(one).isPresent() && catalogColumns(other).isPresent();
    }

    /**
     * Returns the catalog columns that this side's version has, or empty if an earlier release of
     * pgbaton recorded the baseline.
     */
    private static Optional<String> catalogColumns(Question side) throws NodeException {
        String there = "select to_regprocedure('pgbaton_upgrade.known()') is not null";
        if (!side.ask(ControlSession.DATABASE, there).isTrue()) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    "an earlier release of pgbaton started this upgrade; run on both primaries, as the superuser: pgbaton major-upgrade grants | psql");
        }
        return Optional.ofNullable(
                side.ask(ControlSession.DATABASE, "select pgbaton_upgrade.known()::text").single());
    }

    private static String changes(String known) {
        return "select name, sum from pgbaton_upgrade.changes('" + known + "')";
    }

    private static SchemaChanges of(
            Collection<String> databases, Question side, Optional<String> changes)
            throws NodeException {
        Map<String, String> sums = new TreeMap<>();
        List<String> leftOut = new ArrayList<>();
        List<String> written = new ArrayList<>();
        for (String database : databases) {
            byName(side.ask(database, changes.orElse(LEGACY_QUERY)))
                    .forEach((name, sum) -> sums.put(qualifyWithDatabase(database, name), sum));
            leftOut.addAll(names(side, database, "left_out"));
            written.addAll(names(side, database, "strangers"));
        }
        Set<String> letIn =
                new TreeSet<>(
                        side.ask(
                                        ControlSession.DATABASE,
                                        "select who from pgbaton_upgrade.let_in()")
                                .firstColumn());
        String clients = side.ask(ControlSession.DATABASE, "show max_connections").singleText();
        return new SchemaChanges(sums, leftOut, written, letIn, Integer.parseInt(clients));
    }

    private static List<String> names(Question side, String database, String function)
            throws NodeException {
        return side
                .ask(database, "select name from pgbaton_upgrade.%s()".formatted(function))
                .firstColumn()
                .stream()
                .map(name -> qualifyWithDatabase(database, name))
                .toList();
    }

    /**
     * Appends the database to an object's name, except for database postgres, which also reports
     * cluster-wide objects such as roles.
     */
    static String qualifyWithDatabase(String database, @Nullable String name) {
        return database.equals(ControlSession.DATABASE) ? "" + name : name + " in " + database;
    }

    /** Returns the names whose hashes differ between the sides, or that exist on only one side. */
    static Set<String> unequal(Map<String, String> here, Map<String, String> there) {
        Set<String> names = new TreeSet<>(here.keySet());
        names.addAll(there.keySet());
        names.removeIf(name -> Objects.equals(here.get(name), there.get(name)));
        return names;
    }

    /**
     * Returns the differences that prevent the inactive side from replacing this one, or an empty
     * list if there are none.
     */
    List<Difference> blockingDifferences(SchemaChanges follower) {
        List<Difference> found = new ArrayList<>();
        unequal(sums, follower.sums)
                .forEach(name -> found.add(new Difference(Difference.Kind.CHANGED, name)));
        Set<String> apart = new TreeSet<>(leftOut);
        apart.addAll(follower.leftOut);
        apart.forEach(
                name -> found.add(new Difference(Difference.Kind.LEFT_OUT, "rows of " + name)));
        follower.written.forEach(
                name -> found.add(new Difference(Difference.Kind.WRITTEN, "rows of " + name)));
        Set<String> kept = new TreeSet<>(letIn);
        kept.removeAll(follower.letIn);
        kept.forEach(who -> found.add(new Difference(Difference.Kind.KEPT_OUT, who)));
        if (clients > follower.clients) {
            found.add(
                    new Difference(
                            Difference.Kind.TOO_SMALL,
                            "max_connections %d of %d".formatted(follower.clients, clients)));
        }
        return found;
    }
}
