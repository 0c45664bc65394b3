package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.SlotInvalidation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@link WalRetention} from a server. Changes nothing. */
public final class WalRetentionReader {

    /**
     * Lists the replication slots, except synchronized ones, whose retention depends on the
     * primary's consumers. Columns added in version 17 are read through JSON, so that the query
     * also runs on older versions.
     */
    private static final String SLOTS =
            """
            select slot_name, active, coalesce(wal_status, '') as status, %s as invalidation,
                   extract(epoch from (to_jsonb(s) ->> 'inactive_since')::timestamptz)::bigint as idle,
                   coalesce(pg_wal_lsn_diff(case when pg_is_in_recovery()
                     then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                     else pg_current_wal_lsn() end, restart_lsn), 0)::bigint as kept
              from pg_replication_slots s where to_jsonb(s) ->> 'synced' is distinct from 'true'
            order by slot_name\
            """
                    .formatted(SlotInvalidation.REASON);

    private static final String ARCHIVER =
            """
            select extract(epoch from coalesce(last_archived_time, stats_reset))::bigint as since
              from pg_stat_archiver
             where current_setting('archive_mode') <> 'off'
               and last_failed_time > coalesce(last_archived_time, '-infinity')\
            """;

    private static final String PRIVILEGE_QUERY =
            "select has_function_privilege('pg_ls_waldir()', 'execute')";

    private static final String SIZE = "select coalesce(sum(size), 0)::bigint from pg_ls_waldir()";

    private final Duration timeout;

    public WalRetentionReader(Duration timeout) {
        this.timeout = timeout;
    }

    public WalRetention read(Session session) throws NodeException {
        Rows rows = session.query(SLOTS, timeout);
        List<WalRetention.Slot> slots = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            slots.add(
                    new WalRetention.Slot(
                            rows.text(row, "slot_name"),
                            rows.isTrue(row, "active"),
                            rows.bigint(row, "kept"),
                            instant(rows.get(row, "idle")),
                            rows.text(row, "status"),
                            rows.get(row, "invalidation")));
        }
        long size =
                session.query(PRIVILEGE_QUERY, timeout).isTrue()
                        ? Long.parseLong(session.query(SIZE, timeout).singleText())
                        : -1;
        return new WalRetention(size, slots, instant(session.query(ARCHIVER, timeout).single()));
    }

    private static @Nullable Instant instant(@Nullable String seconds) {
        return seconds == null ? null : Instant.ofEpochSecond(Long.parseLong(seconds));
    }
}
