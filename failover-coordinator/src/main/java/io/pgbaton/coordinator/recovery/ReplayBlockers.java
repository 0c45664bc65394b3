package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Terminates client sessions that block WAL replay on a standby, such as a report that still reads
 * data that the primary has since removed or locked. Otherwise replay would wait for up to {@code
 * max_standby_streaming_delay}, and all writes to the cluster would wait for that standby.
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

    /**
     * Terminates the sessions that hold the lock for which replay is waiting or, in other
     * conflicts, all that hold a snapshot.
     */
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
     * Terminates the blocking sessions if replay is waiting in a recovery conflict.
     *
     * @param waits the wait event of the startup process, or null if it is not waiting
     */
    static void terminate(ControlSession control, @Nullable String waits) throws NodeException {
        if (waits == null || !CONFLICTS.contains(waits)) {
            return;
        }
        Rows ended = control.execute(END);
        if (!"0".equals(ended.single())) {
            LOG.warnf(
                    "terminated sessions that blocked WAL replay node=%s sessions=%s",
                    control.address(), ended.single());
        }
    }
}
