package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Reads the state of one node as a {@link SiteNodeState}, repeatedly over one session. Changes
 * nothing on the node.
 */
final class SiteNodeQuery {
    private static final String IDENTITY =
            """
            select (select system_identifier::text from pg_control_system()) as system,
                   extract(epoch from pg_postmaster_start_time())::text as started,
                   (select string_agg(distinct pg_database_collation_actual_version(oid), ', ') from pg_database) as collations
            """;
    private static final String STATE =
            """
            select pg_is_in_recovery() as standby, %s as promise,
                   current_setting('default_transaction_read_only') = 'on' as read_only,
                   case when pg_is_in_recovery()
                        then current_setting('recovery_min_apply_delay') <> '0' or pg_is_wal_replay_paused() end as delayed,
                   (select slot_name from pg_stat_wal_receiver where status = 'streaming') as slot,
                   case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end::text as replayed,
                   (select floor(extract(epoch from max(at)) * 1000)::bigint from pgbaton.heartbeat) as heartbeat,
                   marker.epoch, marker.node, marker.lsn::text as lsn,
                   to_regclass('pgbaton.site_note') is not null as noted
              from (select) self left join lateral (select * from pgbaton.epoch order by epoch desc limit 1) marker on true
            """
                    .formatted(FileSettings.expression(Promise.SETTING));
    private static final String BATON =
            "select epoch, site from pgbaton.site order by epoch desc limit 1";

    private final Session session;
    private final Duration timeout;
    private final Rows identityRows;
    private boolean noted;

    SiteNodeQuery(Session session, Duration timeout) throws NodeException {
        this.session = session;
        this.timeout = timeout;
        this.identityRows = session.query(IDENTITY, timeout);
    }

    SiteNodeState readState() throws NodeException {
        List<Rows> answers =
                session.query(noted ? List.of(STATE, BATON, Notes.ALL) : List.of(STATE), timeout);
        Rows state = answers.getFirst();
        if (!noted && state.isTrue(0, "noted")) {
            noted = true;
            return readState();
        }
        String heartbeat = state.get(0, "heartbeat");
        return new SiteNodeState(
                identityRows.text(0, "system"),
                identityRows.text(0, "started"),
                Objects.requireNonNullElse(identityRows.get(0, "collations"), "none"),
                Promise.parse(state.get(0, "promise")),
                state.isTrue(0, "standby"),
                state.isTrue(0, "read_only"),
                state.isTrue(0, "delayed"),
                state.get(0, "slot"),
                state.lsn(0, "replayed"),
                heartbeat == null ? null : Instant.ofEpochMilli(Long.parseLong(heartbeat)),
                state.get(0, "epoch") == null
                        ? Marker.NONE
                        : new Marker(epoch(state), state.text(0, "node"), state.lsn(0, "lsn")),
                !noted || answers.get(1).isEmpty()
                        ? null
                        : new Baton(epoch(answers.get(1)), answers.get(1).text(0, "site")),
                noted ? Notes.read(answers.get(2)) : List.of());
    }

    private static Epoch epoch(Rows row) {
        return new Epoch(row.bigint(0, "epoch"));
    }
}
