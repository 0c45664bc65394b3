package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the rows on both sides of a major upgrade while clients write, in key ranges called
 * pieces ({@code rows.sql}). Each piece is hashed on the active side, and then a mark is sent
 * through logical replication. Once the mark has arrived, the inactive side must have the same
 * hash. If it does not, although the piece did not change in the meantime, rows are missing or
 * different there.
 */
public final class RowComparison {

    /** The maximum number of rows in a piece. Hashing that many takes a few milliseconds. */
    private static final int SIZE = 10_000;

    /** How long one batch may keep the primary busy. */
    private static final int BATCH_MILLIS = 300;

    /** The maximum number of pieces created in one call. */
    private static final int MAX_PIECES = 500;

    /**
     * How often a piece that keeps changing is compared before it is left for the final comparison.
     */
    private static final int TRIES = 5;

    /**
     * The longest time that one side may need for the remaining pieces, which are compared while
     * clients wait.
     */
    private static final int LAST_MILLIS = 300;

    /**
     * The additional time, while clients wait, for pieces that were once equal but have kept
     * changing since.
     */
    private static final int SPARE_MILLIS = 50;

    private static final String ROWS_PREFIX = "rows of ";
    private static final String CHANGED_SHAPES_QUERY =
            "select name, shape from pgbaton_upgrade.reshaped()";

    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(10);

    private final SideDatabases serving;
    private final SideDatabases follower;

    /** The hash of one key range of a table. The hash is null if the table does not exist. */
    private record Piece(String table, String number, @Nullable String sum) {}

    /** The next pieces to compare, and the time that each hash took. */
    private record Batch(List<Piece> pieces, String millis) {}

    public RowComparison(SideDatabases serving, SideDatabases follower) {
        this.serving = serving;
        this.follower = follower;
    }

    /**
     * Compares the pieces that have not been compared yet, the tables whose structure has changed
     * on either side, and the tables that were written to on the inactive side.
     *
     * @param again whether also to repeat the comparison of tables that were not found equal, have
     *     grown, or are not replicated
     * @param wanted returns false when the comparison should stop
     */
    public void run(boolean again, BooleanSupplier wanted) throws NodeException {
        if (!SchemaChanges.hasBaseline(serving::ask, follower::ask)) {
            return;
        }
        for (String database : serving.databases()) {
            forgetReshaped(serving, database);
            forgetReshaped(follower, database);
            String strangers = "select name from pgbaton_upgrade.strangers()";
            List<String> written = follower.ask(database, strangers).firstColumn();
            List<String> doubtful =
                    follower.ask(database, strangers + " where doubtful").firstColumn();
            serving.ask(database, "select pgbaton_upgrade.doubt(%s)".formatted(texts(doubtful)));
            if (again) {
                serving.ask(database, "select pgbaton_upgrade.again()");
            }
            String divide =
                    "select pgbaton_upgrade.divide(%d, %d, %s)"
                            .formatted(
                                    MAX_PIECES,
                                    SIZE,
                                    serving.comparison().sortsLike(follower, database));
            while (wanted.getAsBoolean()
                    && !Objects.equals(serving.ask(database, divide).single(), "0")) {
                // Each call divides more tables into pieces.
            }
            while (wanted.getAsBoolean() && batch(database, false)) {
                // Each call compares one batch of pieces.
            }
            if (!written.isEmpty()) {
                List<String> equal = new ArrayList<>(written);
                unverifiedTables(serving::ask, database)
                        .forEach(doubt -> equal.remove(doubt.table()));
                follower.ask(
                        database,
                        "select pgbaton_upgrade.told(%s, %s)"
                                .formatted(texts(doubtful), texts(equal)));
            }
        }
    }

    private void forgetReshaped(SideDatabases side, String database) throws NodeException {
        Rows rows = side.ask(database, CHANGED_SHAPES_QUERY);
        List<String> tables = rows.firstColumn();
        if (!tables.isEmpty()) {
            List<String> shapes =
                    IntStream.range(0, rows.size())
                            .mapToObj(row -> rows.text(row, "shape"))
                            .toList();
            serving.ask(database, "select pgbaton_upgrade.forget(%s)".formatted(texts(tables)));
            side.ask(
                    database,
                    "select pgbaton_upgrade.shaped(%s, %s)"
                            .formatted(texts(tables), texts(shapes)));
        }
    }

    /**
     * Rechecks the pieces that were found equal, because replication may have skipped changes
     * unnoticed since then. Starts with the newest rows, and takes one batch from each database in
     * turn.
     *
     * @param wanted returns false when the comparison should stop
     */
    public void recheckEqualPieces(BooleanSupplier wanted) throws NodeException {
        if (!SchemaChanges.hasBaseline(serving::ask, follower::ask)) {
            return;
        }
        Deque<String> turns = new ArrayDeque<>(serving.databases());
        for (String database : turns) {
            serving.ask(database, "select pgbaton_upgrade.once_more()");
        }
        while (!turns.isEmpty() && wanted.getAsBoolean()) {
            String database = turns.removeFirst();
            // Retry differing pieces first, because they may have changed and changed back.
            if (batch(database, false) || batch(database, true)) {
                turns.addLast(database);
            }
        }
    }

    /**
     * Compares the remaining pieces, once writes have stopped and the inactive side has applied all
     * changes.
     *
     * @param agreed the names of the accepted differences
     * @return the tables whose rows differ
     */
    public List<Difference> runFinalComparison(Collection<String> agreed) throws NodeException {
        List<Difference> others = new ArrayList<>();
        if (!SchemaChanges.hasBaseline(serving::ask, follower::ask)) {
            return others;
        }
        for (String database : serving.databases()) {
            List<String> but = tablesOf(database, agreed);
            String last =
                    "select relation, number, sum from pgbaton_upgrade.last(%d, %s)"
                            .formatted(SPARE_MILLIS / serving.databases().size(), texts(but));
            List<Piece> ours = pieces(serving.ask(database, last));
            List<Piece> theirs = sums(follower, database, ours);
            ours.stream()
                    .filter(piece -> !theirs.contains(piece))
                    .map(piece -> name(database, piece.table()))
                    .distinct()
                    .forEach(name -> others.add(new Difference(Difference.Kind.OTHER_ROWS, name)));
        }
        return others;
    }

    /**
     * Returns the tables of a database whose row differences are among the given difference names.
     */
    static List<String> tablesOf(String database, Collection<String> names) {
        int after = SchemaChanges.qualifyWithDatabase(database, "").length();
        return names.stream()
                .filter(name -> name.length() > ROWS_PREFIX.length() + after)
                .map(name -> name.substring(ROWS_PREFIX.length(), name.length() - after))
                .filter(table -> names.contains(name(database, table)))
                .toList();
    }

    /**
     * A table that is not known to have the same rows on both sides.
     *
     * @param millis how long another comparison would take; null if the table has not been compared
     */
    record Doubt(String table, boolean other, @Nullable Integer millis) {

        private int cost() {
            return other ? 0 : Objects.requireNonNullElse(millis, Integer.MAX_VALUE / 2);
        }
    }

    /**
     * Returns the unverified tables of a database, including those whose structure has changed on
     * the inactive side since they were compared.
     */
    static List<Doubt> unverifiedTables(
            SchemaChanges.Question serving, SchemaChanges.Question follower, String database)
            throws NodeException {
        List<Doubt> doubts = new ArrayList<>(unverifiedTables(serving, database));
        follower.ask(database, CHANGED_SHAPES_QUERY)
                .firstColumn()
                .forEach(table -> doubts.add(new Doubt(table, false, null)));
        return doubts;
    }

    private static List<Doubt> unverifiedTables(SchemaChanges.Question serving, String database)
            throws NodeException {
        Rows rows =
                serving.ask(database, "select name, other, millis from pgbaton_upgrade.doubts()");
        return IntStream.range(0, rows.size()).mapToObj(row -> doubt(rows, row)).toList();
    }

    private static Doubt doubt(Rows rows, int row) {
        String millis = rows.get(row, "millis");
        return new Doubt(
                rows.text(row, "name"),
                rows.isTrue(row, "other"),
                millis == null ? null : Integer.valueOf(millis));
    }

    /**
     * Returns the row differences that block a switch. Unverified tables do not block it if they
     * can be compared quickly enough once writes have stopped.
     *
     * @param doubts the unverified tables, by database
     */
    static List<Difference> differences(Map<String, List<Doubt>> doubts) {
        // A table that is too slow by itself is always listed, and not compared once it is
        // accepted.
        boolean late =
                doubts.values().stream()
                                .flatMap(List::stream)
                                .mapToLong(Doubt::cost)
                                .filter(cost -> cost <= LAST_MILLIS)
                                .sum()
                        > LAST_MILLIS;
        List<Difference> found = new ArrayList<>();
        doubts.forEach((database, own) ->
                own.stream()
                        .filter(doubt -> doubt.other() || doubt.cost() > LAST_MILLIS || late)
                        .map(doubt ->
                                new Difference(
                                        doubt.other()
                                                ? Difference.Kind.OTHER_ROWS
                                                : Difference.Kind.UNPROVEN,
                                        name(database, doubt.table())))
                        .forEach(found::add));
        return found;
    }

    /** Returns the name by which an operator accepts a difference in a table's rows. */
    static String name(String database, String table) {
        return ROWS_PREFIX + SchemaChanges.qualifyWithDatabase(database, table);
    }

    private boolean batch(String database, boolean recheck) throws NodeException {
        Batch batch = doubtful(database, recheck);
        List<Piece> ours = batch.pieces();
        if (ours.isEmpty()) {
            return false;
        }
        // Use a random mark, not a timestamp: after a clock is set back, an old mark could be
        // mistaken for this one.
        long mark = UUID.randomUUID().getMostSignificantBits();
        serving.marks().write(mark);
        if (!follower.marks().await(mark, ARRIVAL_TIMEOUT)) {
            return false;
        }
        List<Piece> theirs = sums(follower, database, ours);
        List<Piece> different = ours.stream().filter(piece -> !theirs.contains(piece)).toList();
        List<Piece> again = sums(serving, database, different);
        String verdicts =
                ours.stream()
                        .map(piece ->
                                !different.contains(piece)
                                        ? "equal"
                                        : again.contains(piece) ? "other" : "moving")
                        .collect(Collectors.joining(",", "{", "}"));
        serving.ask(
                database,
                "select pgbaton_upgrade.found(%s, %s, %s, %s)"
                        .formatted(
                                tables(ours),
                                numbers(ours),
                                Sql.literal(verdicts),
                                batch.millis()));
        return true;
    }

    private Batch doubtful(String database, boolean recheck) throws NodeException {
        Rows rows =
                serving.ask(
                        database,
                        "select relation, number, sum, millis from pgbaton_upgrade.doubtful(%d, %d, %s)"
                                .formatted(BATCH_MILLIS, TRIES, recheck));
        return new Batch(
                pieces(rows),
                IntStream.range(0, rows.size())
                        .mapToObj(row -> rows.get(row, "millis"))
                        .collect(Collectors.joining(",", "'{", "}'")));
    }

    private static List<Piece> sums(SideDatabases side, String database, List<Piece> pieces)
            throws NodeException {
        return pieces.isEmpty()
                ? pieces
                : pieces(
                        side.ask(
                                database,
                                "select relation, number, pgbaton_upgrade.sum(relation, number) as sum from unnest(%s, %s::int[]) p (relation, number)"
                                        .formatted(tables(pieces), numbers(pieces))));
    }

    private static List<Piece> pieces(Rows rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(row ->
                        new Piece(
                                rows.text(row, "relation"),
                                rows.text(row, "number"),
                                rows.get(row, "sum")))
                .toList();
    }

    private static String tables(List<Piece> pieces) {
        return texts(pieces.stream().map(Piece::table).toList());
    }

    private static String texts(List<String> values) {
        return values.stream()
                .map(Sql::literal)
                .collect(Collectors.joining(", ", "array[", "]::text[]"));
    }

    private static String numbers(List<Piece> pieces) {
        return pieces.stream().map(Piece::number).collect(Collectors.joining(",", "'{", "}'"));
    }
}
