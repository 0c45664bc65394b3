package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.connect.node.LimitPause;

/**
 * Builds the single query of a probe. It returns one row in one round trip, and takes no lock that
 * a writer holds. It works with minimal privileges: anything that needs a grant, or a table that
 * adoption creates, is queried only after the node has reported it as readable.
 *
 * <p>The query relies on these facts (PostgreSQL manual, "System Information Functions" and "System
 * Administration Functions"):
 *
 * <ul>
 *   <li>After a promotion, {@code pg_control_checkpoint} shows the old timeline until the next
 *       checkpoint. The name of the current WAL file shows the new one immediately.
 *   <li>The WAL position functions raise an error in the wrong server role, so they all depend on
 *       one call of {@code pg_is_in_recovery()}. If a promotion happens in between, the query is
 *       retried once.
 *   <li>{@code pg_file_settings} parses the configuration files on each read, and {@code
 *       pg_settings} has hundreds of rows. Both are therefore read only in a full probe.
 *   <li>PostgreSQL 19 also lists a WAL receiver that is still connecting [T2]. It is left out, so
 *       that a reported receiver has reached its upstream server on every version.
 * </ul>
 */
final class ProbeQuery {

    private static final String BASE =
            """
            with r as materialized (select pg_is_in_recovery() as recovering),
            w as materialized (select recovering, \
            case when not recovering then pg_current_wal_lsn() end as write_lsn, \
            case when recovering then pg_last_wal_receive_lsn() end as receive_lsn, \
            case when recovering then pg_last_wal_replay_lsn() end as replay_lsn from r)
            select recovering, write_lsn::text, receive_lsn::text, replay_lsn::text,
            case when not recovering then pg_walfile_name(write_lsn) end as wal_file,
            case when recovering then (select greatest(c.timeline_id, v.min_recovery_end_timeline) \
            from pg_control_checkpoint() c, pg_control_recovery() v) end as control_timeline,
            case when recovering then pg_is_wal_replay_paused() else false end as replay_paused,
            case when recovering then %s else false end as limit_too_low,
            current_setting('default_transaction_read_only') as read_only,
            current_setting('synchronous_standby_names') as names,
            current_setting('server_version_num') as version,
            pg_conf_load_time()::text as loaded,
            recovering and current_setting('recovery_min_apply_delay') <> '0' as delayed,
            (select json_build_object('status', status, 'host', sender_host, 'port', sender_port, \
            'slot', slot_name, 'timeline', received_tli, 'age', \
            (extract(epoch from clock_timestamp() - last_msg_receipt_time) * 1000)::bigint)::text \
            from pg_stat_wal_receiver where status is distinct from 'connecting') as receiver,
            (select json_agg(json_build_object('name', application_name, 'state', state, \
            'sync', sync_state, 'flush', flush_lsn::text, 'lag', \
            pg_wal_lsn_diff(coalesce(w.write_lsn, w.replay_lsn), flush_lsn)::bigint))::text \
            from pg_stat_replication) as senders\
            """
                    .formatted(LimitPause.CONDITION);

    private static final String FULL =
            """
            ,
            (select system_identifier::text from pg_control_system()) as system_identifier,
            (select json_agg(name)::text from pg_settings where pending_restart) as pending,
            case when current_setting('synchronized_standby_slots', true) is not null then \
            json_build_object('list', current_setting('synchronized_standby_slots', true), \
            'synchronizing', current_setting('sync_replication_slots', true) = 'on' \
            and current_setting('hot_standby_feedback') = 'on', \
            'slots', (select json_agg(s order by slot_name) from pg_get_replication_slots() s \
            where slot_type = 'logical' and not temporary and slot_name !~ '^pgbaton_'))::text end as decoding,
            has_table_privilege('pg_catalog.pg_file_settings', 'select') and \
            has_function_privilege('pg_catalog.pg_show_all_file_settings()', 'execute') \
            as can_promised,
            exists (select from pg_class c join pg_namespace n on n.oid = c.relnamespace \
            where n.nspname = 'pgbaton' and c.relname = 'heartbeat' \
            and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')) \
            as can_heartbeats\
            """;

    /**
     * The values that need the configuration files. This session's own {@code synchronous_commit}
     * may come from its role or database, and would miss a later {@code ALTER ROLE ALL}.
     */
    private static final String FILES =
            """
            ,
            (select setting from pg_file_settings where name = 'pgbaton.promised' \
            order by seqno desc limit 1) as promised,
            coalesce((select split_part(c, '=', 2) from pg_db_role_setting, unnest(setconfig) c \
            where setrole = 0 and setdatabase = 0 and c like 'synchronous_commit=%'), \
            (select case when source in ('global', 'database', 'user', 'database user') then \
            (select setting from pg_file_settings where lower(name) = 'synchronous_commit' \
            order by seqno desc limit 1) else setting end \
            from pg_settings where name = 'synchronous_commit'), 'on') \
            ~* '^(off|false|no|0|local)$' as commits_locally\
            """;

    private static final String HEARTBEATS =
            """
            ,
            (select json_object_agg(vantage, (extract(epoch from at) * 1000)::bigint)::text \
            from pgbaton.heartbeat) as heartbeats\
            """;

    /** The query of a ping, which shows a change of role and a reload. */
    static final String PING =
            "select pg_is_in_recovery() as recovering, pg_conf_load_time()::text as loaded";

    private ProbeQuery() {}

    /**
     * Returns the text of the probe query.
     *
     * @param full whether to include the values that are expensive to read
     */
    static String sql(Readable readable, boolean full) {
        StringBuilder sql = new StringBuilder(BASE);
        if (full) {
            sql.append(FULL);
            if (readable.promised()) {
                sql.append(FILES);
            }
        }
        if (readable.heartbeats()) {
            sql.append(HEARTBEATS);
        }
        return sql.append("\nfrom w").toString();
    }

    /**
     * The optional sources that the monitor's role is known to be able to read on a node.
     *
     * @param promised whether {@code pg_file_settings} is readable
     * @param heartbeats whether the table {@code pgbaton.heartbeat} is readable
     */
    record Readable(boolean promised, boolean heartbeats) {
        static final Readable NOTHING = new Readable(false, false);
    }
}
