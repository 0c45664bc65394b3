package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Clients' sessions on a standby that its replay waits for: a report that still reads what the
 * primary has removed or locked since. A standby would wait for them as long as {@code
 * max_standby_streaming_delay} says, and everybody's writes for that standby.
 */
final class ReplayBlockers {

    private static final Logger LOG = Logger.getLogger(ReplayBlockers.class);

    /**
     * The wait events of the startup process during a recovery conflict (PostgreSQL, standby.c).
     * {@code BufferPin} is called {@code BufferCleanup} from PostgreSQL 19 on.
     */
    private static final Set<String> CONFLICTS =
            Set.of(
                    "RecoveryConflictSnapshot",
                    "RecoveryConflictTablespace",
                    "BufferPin",
                    "BufferCleanup",
                    "relation");

    /** Those that hold the lock it waits for, or else an old view of the data. */
    private static final String END =
            """
            select count(pg_terminate_backend(client.pid))
              from %s startup
              join pg_stat_activity client on client.backend_type = 'client backend'
             where startup.backend_type = 'startup'
               and client.application_name not like 'pgbaton-control%%'
               and not exists (select from pg_roles
                                where oid = client.usesysid and rolsuper)
               and case startup.wait_event
                   when 'relation' then exists (
                     select from pg_locks wanted
                       join pg_locks held using (database, relation)
                      where wanted.pid = startup.pid and not wanted.granted
                        and held.pid = client.pid and held.granted)
                   else client.backend_xmin is not null end
            """
                    .formatted(ServerProcesses.ALL);

    private ReplayBlockers() {}

    /**
     * Ends them, where there are any.
     *
     * @param waits what the startup process waits in; null: nothing
     */
    static void end(ControlSession control, @Nullable String waits) throws NodeException {
        if (waits == null || !CONFLICTS.contains(waits)) {
            return;
        }
        Rows ended = control.execute(END);
        if (!"0".equals(ended.single())) {
            LOG.warnf(
                    "ended sessions that held up replay node=%s sessions=%s",
                    control.address(), ended.single());
        }
    }
}
