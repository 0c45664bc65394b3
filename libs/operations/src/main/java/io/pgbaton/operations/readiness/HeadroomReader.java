package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/** Reads {@link Headroom} from a server. Changes nothing. */
public final class HeadroomReader {

    /**
     * Computes the headroom. Transaction IDs wrap around at an age of 2^31 (PostgreSQL manual,
     * "Routine Vacuuming"). The setting {@code reserved_connections} exists from version 16.
     */
    private static final String QUERY =
            """
            select current_setting('max_connections')::int
                     - current_setting('superuser_reserved_connections')::int
                     - coalesce(current_setting('reserved_connections', true), '0')::int
                     - (select count(*) from pg_stat_activity
                         where backend_type = 'client backend') as connections,
                   current_setting('max_wal_senders')::int
                     - (select count(*) from pg_stat_replication) as senders,
                   case when pg_is_in_recovery() then null else 2147483648 - d.age end as ids,
                   d.datname as database
              from (select datname, greatest(age(datfrozenxid), mxid_age(datminmxid))::bigint as age
                      from pg_database order by 2 desc limit 1) d\
            """;

    private final Duration timeout;

    public HeadroomReader(Duration timeout) {
        this.timeout = timeout;
    }

    public Headroom read(Session session) throws NodeException {
        Rows rows = session.query(QUERY, timeout);
        String ids = rows.get(0, "ids");
        return new Headroom(
                rows.bigint(0, "connections"),
                rows.bigint(0, "senders"),
                ids == null ? Headroom.UNLIMITED.ids() : Long.parseLong(ids),
                rows.text(0, "database"));
    }
}
