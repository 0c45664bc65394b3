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
 * Compares the rows of both sides while clients write, piece by piece ({@code rows.sql}). A piece's
 * hash is taken where it is written to, and a mark is sent after it. Once that has arrived, the
 * other side has to have the same. If it has not, although the piece stood still all the time, rows
 * are missing there, or are others.
 */
public final class RowProof {

    /** How many rows a piece has: a hash of them takes some milliseconds. */
    private static final int SIZE = 10_000;

    /** How long one batch may keep the primary busy. */
    private static final int BATCH_MILLIS = 300;

    /** So many pieces are made at once. */
    private static final int MANY = 500;

    /** So often a piece is looked at until it stands still. */
    private static final int TRIES = 5;

    /** What is left is compared while clients wait, if one side takes no longer for it. */
    private static final int LAST_MILLIS = 300;

    /** Then so long is spent besides on what was equal once, and has not rested since. */
    private static final int SPARE_MILLIS = 50;

    private static final String ROWS_OF = "rows of ";
    private static final String RESHAPED = "select name, shape from pgbaton_upgrade.reshaped()";

    private static final Duration ARRIVAL = Duration.ofSeconds(10);

    private final SideDatabases serving;
    private final SideDatabases follower;

    /** A hash of some rows; null where there is no such table. */
    private record Piece(String table, String number, @Nullable String sum) {}

    /** The pieces whose turn it is, and what their hashes took. */
    private record Batch(List<Piece> pieces, String millis) {}

    public RowProof(SideDatabases serving, SideDatabases follower) {
        this.serving = serving;
        this.follower = follower;
    }

    /**
     * Compares what was not compared yet, tables that have another shape on either side, and what
     * somebody has written to on the other one.
     *
     * @param again whether also what was not found equal, has grown, or is not replicated
     * @param wanted whether it is to go on
     */
    public void run(boolean again, BooleanSupplier wanted) throws NodeException {
        if (!SchemaChanges.remembered(serving::ask, follower::ask)) {
            return;
        }
        for (String database : serving.databases()) {
            forgetReshaped(serving, database);
            forgetReshaped(follower, database);
            String strangers = "select name from pgbaton_upgrade.strangers()";
            List<String> written = SchemaChanges.column(follower.ask(database, strangers));
            List<String> doubtful =
                    SchemaChanges.column(follower.ask(database, strangers + " where doubtful"));
            serving.ask(database, "select pgbaton_upgrade.doubt(%s)".formatted(texts(doubtful)));
            if (again) {
                serving.ask(database, "select pgbaton_upgrade.again()");
            }
            String divide =
                    "select pgbaton_upgrade.divide(%d, %d, %s)"
                            .formatted(MANY, SIZE, serving.sortsLike(follower, database));
            while (wanted.getAsBoolean()
                    && !Objects.equals(serving.ask(database, divide).single(), "0")) {
                // The next tables.
            }
            while (wanted.getAsBoolean() && batch(database, false)) {
                // The next pieces.
            }
            if (!written.isEmpty()) {
                List<String> equal = new ArrayList<>(written);
                doubts(serving::ask, database).forEach(doubt -> equal.remove(doubt.table()));
                follower.ask(
                        database,
                        "select pgbaton_upgrade.told(%s, %s)"
                                .formatted(texts(doubtful), texts(equal)));
            }
        }
    }

    private void forgetReshaped(SideDatabases side, String database) throws NodeException {
        Rows rows = side.ask(database, RESHAPED);
        List<String> tables = SchemaChanges.column(rows);
        if (!tables.isEmpty()) {
            List<String> shapes =
                    rows.values().stream().map(row -> String.valueOf(row.getLast())).toList();
            serving.ask(database, "select pgbaton_upgrade.forget(%s)".formatted(texts(tables)));
            side.ask(
                    database,
                    "select pgbaton_upgrade.shaped(%s, %s)"
                            .formatted(texts(tables), texts(shapes)));
        }
    }

    /**
     * Looks once more at what was found equal, the newest rows first and a batch of each database
     * in turn: the replication can have left changes out since, in ways that nobody has seen.
     *
     * @param wanted whether it is to go on
     */
    public void onceMore(BooleanSupplier wanted) throws NodeException {
        if (!SchemaChanges.remembered(serving::ask, follower::ask)) {
            return;
        }
        Deque<String> turns = new ArrayDeque<>(serving.databases());
        for (String database : turns) {
            serving.ask(database, "select pgbaton_upgrade.once_more()");
        }
        while (!turns.isEmpty() && wanted.getAsBoolean()) {
            String database = turns.removeFirst();
            // What seems to differ may have changed and changed back, and gets its other tries.
            if (batch(database, false) || batch(database, true)) {
                turns.addLast(database);
            }
        }
    }

    /**
     * Compares what is left, now that nobody writes and the other side has everything.
     *
     * @param agreed what may differ, by name
     * @return tables that have other rows there
     */
    public List<Difference> last(Collection<String> agreed) throws NodeException {
        List<Difference> others = new ArrayList<>();
        if (!SchemaChanges.remembered(serving::ask, follower::ask)) {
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

    /** The tables of a database whose rows some of these names stand for. */
    static List<String> tablesOf(String database, Collection<String> names) {
        int after = SchemaChanges.in(database, "").length();
        return names.stream()
                .filter(name -> name.length() > ROWS_OF.length() + after)
                .map(name -> name.substring(ROWS_OF.length(), name.length() - after))
                .filter(table -> names.contains(name(database, table)))
                .toList();
    }

    /**
     * A table that is not known to have the same rows on both sides.
     *
     * @param millis what another look takes; null: nobody has looked
     */
    record Doubt(String table, boolean other, @Nullable Integer millis) {

        private int cost() {
            return other ? 0 : Objects.requireNonNullElse(millis, Integer.MAX_VALUE / 2);
        }
    }

    /**
     * Also the tables that have another shape on the side that follows than they were seen with.
     */
    static List<Doubt> doubts(
            SchemaChanges.Question serving, SchemaChanges.Question follower, String database)
            throws NodeException {
        List<Doubt> doubts = new ArrayList<>(doubts(serving, database));
        SchemaChanges.column(follower.ask(database, RESHAPED))
                .forEach(table -> doubts.add(new Doubt(table, false, null)));
        return doubts;
    }

    private static List<Doubt> doubts(SchemaChanges.Question serving, String database)
            throws NodeException {
        Rows rows =
                serving.ask(database, "select name, other, millis from pgbaton_upgrade.doubts()");
        return IntStream.range(0, rows.size()).mapToObj(row -> doubt(rows, row)).toList();
    }

    private static Doubt doubt(Rows rows, int row) {
        String millis = rows.get(row, "millis");
        return new Doubt(
                String.valueOf(rows.get(row, "name")),
                "t".equals(rows.get(row, "other")),
                millis == null ? null : Integer.valueOf(millis));
    }

    /**
     * Why the sides should not change places for it; what moves is left until nobody writes.
     *
     * @param doubts of each database
     */
    static List<Difference> differences(Map<String, List<Doubt>> doubts) {
        boolean late =
                doubts.values().stream().flatMap(List::stream).mapToLong(Doubt::cost).sum()
                        > LAST_MILLIS;
        List<Difference> found = new ArrayList<>();
        doubts.forEach(
                (database, its) ->
                        its.stream()
                                .filter(doubt -> doubt.other() || late)
                                .map(
                                        doubt ->
                                                new Difference(
                                                        doubt.other()
                                                                ? Difference.Kind.OTHER_ROWS
                                                                : Difference.Kind.UNPROVEN,
                                                        name(database, doubt.table())))
                                .forEach(found::add));
        return found;
    }

    /** What people call the rows of a table by, to agree that they differ. */
    static String name(String database, String table) {
        return ROWS_OF + SchemaChanges.in(database, table);
    }

    private boolean batch(String database, boolean onceMore) throws NodeException {
        Batch batch = doubtful(database, onceMore);
        List<Piece> ours = batch.pieces();
        if (ours.isEmpty()) {
            return false;
        }
        // No clock's: one that was set back could name a mark that has arrived long ago.
        long mark = UUID.randomUUID().getMostSignificantBits();
        serving.mark(mark);
        if (!follower.has(mark, ARRIVAL)) {
            return false;
        }
        List<Piece> theirs = sums(follower, database, ours);
        List<Piece> different = ours.stream().filter(piece -> !theirs.contains(piece)).toList();
        List<Piece> again = sums(serving, database, different);
        String verdicts =
                ours.stream()
                        .map(
                                piece ->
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

    private Batch doubtful(String database, boolean onceMore) throws NodeException {
        Rows rows =
                serving.ask(
                        database,
                        "select relation, number, sum, millis from pgbaton_upgrade.doubtful(%d, %d, %s)"
                                .formatted(BATCH_MILLIS, TRIES, onceMore));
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
                .mapToObj(
                        row ->
                                new Piece(
                                        String.valueOf(rows.get(row, "relation")),
                                        String.valueOf(rows.get(row, "number")),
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
