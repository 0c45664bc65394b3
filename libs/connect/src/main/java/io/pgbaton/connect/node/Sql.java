package io.pgbaton.connect.node;

import java.util.Collection;
import java.util.stream.Collectors;

/** Quotes values for use in SQL text, because the simple query protocol has no parameters. */
public final class Sql {

    private Sql() {}

    /**
     * Returns a value as a string literal. The result is safe if {@code
     * standard_conforming_strings} is on, which is the default.
     *
     * @throws IllegalArgumentException if the value contains a NUL character, which PostgreSQL
     *     cannot store
     */
    public static String literal(String value) {
        if (value.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("an SQL string cannot contain a NUL character");
        }
        return '\'' + value.replace("'", "''") + '\'';
    }

    /** Returns a parenthesized list of string literals, for use with {@code IN}. */
    public static String literals(Collection<String> values) {
        return values.stream().map(Sql::literal).collect(Collectors.joining(", ", "(", ")"));
    }

    /**
     * Returns a parenthesized list of roles, for use with {@code oid IN}. The server rejects the
     * statement if one of the roles does not exist.
     */
    public static String roles(Collection<String> names) {
        return names.stream()
                .map(name -> literal('"' + name.replace("\"", "\"\"") + '"') + "::regrole")
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Quotes a value for a keyword/value connection string (libpq, "Connection Strings"). */
    public static String conninfoValue(String value) {
        return '\'' + value.replace("\\", "\\\\").replace("'", "\\'") + '\'';
    }
}
