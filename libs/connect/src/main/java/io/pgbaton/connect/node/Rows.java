package io.pgbaton.connect.node;

import java.util.List;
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

    /** Returns the first value of the first row, or null if it is SQL NULL or there is no row. */
    public @Nullable String single() {
        return values.isEmpty() ? null : values.getFirst().getFirst();
    }

    /** Returns whether the first value of the first row is true ({@code t}). */
    public boolean isTrue() {
        String value = single();
        return "t".equals(value) || "true".equals(value);
    }
}
