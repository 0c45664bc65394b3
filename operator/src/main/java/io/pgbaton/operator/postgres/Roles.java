package io.pgbaton.operator.postgres;

import java.util.List;

/**
 * The names of the database roles, which are also the keys of their passwords in a cluster's
 * Secret.
 */
public final class Roles {

    public static final String CONTROL = "pgbaton";
    public static final String MONITOR = "pgbaton_monitor";
    public static final String REPLICATION = "pgbaton_repl";
    public static final String APPLICATION = "app";

    /** The role of the metrics exporter. It is optional, so it is created like a declared role. */
    public static final String EXPORTER = "pgbaton_exporter";

    /** The user of PgBouncer's admin console, which is no role in PostgreSQL. */
    public static final String POOL_ADMIN = "pgbaton_pool";

    /** The key of the token for the pool-configurators' HTTP endpoints. */
    public static final String TOKEN = "token";

    public static final List<String> ALL_KEYS =
            List.of(CONTROL, MONITOR, REPLICATION, APPLICATION, POOL_ADMIN, TOKEN);

    private Roles() {}
}
