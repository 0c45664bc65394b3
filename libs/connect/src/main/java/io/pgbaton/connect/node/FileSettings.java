package io.pgbaton.connect.node;

import java.util.Collection;

/**
 * Builds queries that read settings from a server's configuration files ({@code pg_file_settings}).
 * The last entry wins, as it would at the next reload (PostgreSQL manual, "pg_file_settings").
 */
public final class FileSettings {

    private FileSettings() {}

    /** Returns a query for one setting. The query returns no row if no file sets it. */
    public static String query(String name) {
        return "select setting from pg_file_settings where name = "
                + Sql.literal(name)
                + " order by seqno desc limit 1";
    }

    /**
     * Returns a query for several settings, which yields one row {@code name, setting} for each
     * setting that a file sets.
     */
    public static String query(Collection<String> names) {
        return "select distinct on (name) name, setting from pg_file_settings where name in "
                + Sql.literals(names)
                + " order by name, seqno desc";
    }

    /**
     * Returns a scalar subquery for one setting, for use within another statement. The subquery
     * yields NULL if no file sets it.
     */
    public static String expression(String name) {
        return "(" + query(name) + ")";
    }
}
