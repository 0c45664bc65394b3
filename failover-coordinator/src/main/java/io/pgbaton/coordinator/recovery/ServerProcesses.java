package io.pgbaton.coordinator.recovery;

/**
 * FROM clauses for querying a server's processes quickly while clients are waiting. They call the
 * functions that underlie {@code pg_stat_activity} and {@code pg_stat_replication}. The views also
 * join roles and databases, and planning those joins takes five to ten times as long as executing
 * the query.
 *
 * <p>Source: PostgreSQL, system_views.sql, the definitions of both views. The columns have the same
 * names as in the views, but a role is given only by its OID ({@code usesysid}).
 */
public final class ServerProcesses {

    /** A FROM clause with one row for each server process. */
    public static final String ALL = "pg_stat_get_activity(null)";

    /** A FROM clause with one row for each walsender, without the name of its standby. */
    public static final String WALSENDERS = "pg_stat_get_wal_senders()";

    /**
     * A FROM clause with one row for each walsender, with the name of its standby as {@code
     * application_name}.
     */
    public static final String NAMED_WALSENDERS = WALSENDERS + " join " + ALL + " using (pid)";

    private ServerProcesses() {}
}
