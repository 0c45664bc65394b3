package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.Lsn;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of an SQL statement, with every value in PostgreSQL's text format.
 *
 * @param columns the column names, in order
 * @param values the rows, each a list of column values
 */
public record Rows(List<String> columns, List<List<@Nullable String>> values) {

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public int size() {
        return values.size();
    }

    /** Returns the value of the named column in a row, or null for SQL NULL. */
    public @Nullable String get(int row, String column) {
        int index = columns.indexOf(column);
        if (index < 0) {
            throw new IllegalArgumentException("no column " + column + " in " + columns);
        }
        return values.get(row).get(index);
    }

    /**
     * Returns the value of a column that is never NULL.
     *
     * @throws IllegalArgumentException if it is NULL
     */
    public String text(int row, String column) {
        return required(get(row, column), column);
    }

    /** Returns the value of a column, or an empty string for NULL. */
    public String textOrEmpty(int row, String column) {
        return Objects.requireNonNullElse(get(row, column), "");
    }

    public int integer(int row, String column) {
        return Integer.parseInt(text(row, column));
    }

    public long bigint(int row, String column) {
        return Long.parseLong(text(row, column));
    }

    public Lsn lsn(int row, String column) {
        return Lsn.parse(text(row, column));
    }

    /** Tests a boolean column like SQL's {@code IS TRUE}, which NULL does not satisfy. */
    public boolean isTrue(int row, String column) {
        return "t".equals(get(row, column));
    }

    /** Tests a boolean column like SQL's {@code IS FALSE}, which NULL does not satisfy. */
    public boolean isFalse(int row, String column) {
        return "f".equals(get(row, column));
    }

    /** Returns the values of the first column, which is never NULL. */
    public List<String> firstColumn() {
        return values.stream().map(row -> required(row.getFirst(), "1")).toList();
    }

    /** Returns the first value of the first row, or null if it is SQL NULL or there is no row. */
    public @Nullable String single() {
        return values.isEmpty() ? null : values.getFirst().getFirst();
    }

    /**
     * Returns the first value of the first row.
     *
     * @throws IllegalArgumentException if it is NULL, or there is no row
     */
    public String singleText() {
        return required(single(), "1");
    }

    public Lsn singleLsn() {
        return Lsn.parse(singleText());
    }

    /** Returns whether the first value of the first row is true. */
    public boolean isTrue() {
        String value = single();
        return "t".equals(value) || "true".equals(value);
    }

    private String required(@Nullable String value, String column) {
        if (value == null) {
            throw new IllegalArgumentException("column " + column + " of " + columns + " is NULL");
        }
        return value;
    }
}
