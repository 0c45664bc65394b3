package io.pgbaton.operations.readiness;

import java.util.ArrayList;
import java.util.List;

/**
 * The remaining amounts of the resources whose exhaustion stops a server from accepting connections
 * or writes.
 *
 * @param connections how many more unprivileged clients can connect
 * @param senders how many more standbys, backups and other WAL consumers can connect
 * @param ids how many transaction IDs remain before wraparound; the value of {@link #UNLIMITED} on
 *     a standby
 * @param database the database that is closest to wraparound
 */
public record Headroom(long connections, long senders, long ids, String database) {

    /** Unlimited headroom, assumed for a server that cannot be queried now. */
    public static final Headroom UNLIMITED =
            new Headroom(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, "");

    /**
     * The number of remaining transaction IDs below which a warning is raised. By then VACUUM's
     * failsafe, which starts at vacuum_failsafe_age (1.6 billion), has not helped.
     */
    private static final long FEW_IDS = 500_000_000;

    /**
     * The number of remaining transaction IDs below which the server itself warns on every
     * transaction (PostgreSQL, varsup.c).
     */
    private static final long LAST_IDS = 40_000_000;

    private static final long MILLION = 1_000_000;

    /** Returns a finding for each resource that the node has used up or is about to. */
    List<ReadinessFinding> defects(String node) {
        List<ReadinessFinding> found = new ArrayList<>();
        if (connections <= 0) {
            found.add(
                    ReadinessFinding.urgent(
                            node,
                            "accepts no more clients, because max_connections is reached: check"
                                    + " pg_stat_activity, terminate idle sessions with pg_terminate_backend(pid), and route"
                                    + " clients through a pool"));
        }
        if (senders <= 0) {
            found.add(
                    ReadinessFinding.weak(
                            node,
                            "accepts no more standbys, because max_wal_senders is reached: check"
                                    + " pg_stat_replication, or raise the setting"));
        }
        if (ids < FEW_IDS) {
            String text =
                    "database %s is %d million transactions away from transaction ID wraparound, at which it stops accepting writes: end old transactions (pg_stat_activity, pg_prepared_xacts), drop unused replication slots, and vacuum the database"
                            .formatted(database, Math.max(0, ids / MILLION));
            found.add(
                    ids < LAST_IDS
                            ? ReadinessFinding.urgent(node, text)
                            : ReadinessFinding.weak(node, text));
        }
        return found;
    }
}
