package io.pgbaton.cluster.domain;

import org.jspecify.annotations.Nullable;

/**
 * The condition by which a pool recognizes the sealed primary on a new server connection
 * (docs/design/failover.md, I16). The server is either the identified one, or was restarted at the
 * same address and still has the primary's timeline and synchronous replication.
 *
 * @param server the identified server; null if none has answered yet
 * @param synchronous whether the primary always has {@code synchronous_standby_names} set
 */
public record PrimaryCheck(@Nullable ServerInstance server, int timeline, boolean synchronous) {

    /** Returns a Boolean SQL expression, on one line, that every role may evaluate. */
    public String sql() {
        String restarted =
                "left(pg_walfile_name(pg_current_wal_lsn()), 8) = '%08X'".formatted(timeline)
                        + (synchronous
                                ? " and current_setting('synchronous_standby_names') <> ''"
                                : "");
        if (server == null) {
            return "case when pg_is_in_recovery() then false else " + restarted + " end";
        }
        // Sanitize the socket: a server reported it, and it ends up in SQL and in a configuration
        // file.
        String socket = server.socket().replaceAll("[^0-9A-Za-z:. ]", "");
        return "case when %s = %d then true when pg_is_in_recovery() then false else %s = '%s' and %s end"
                .formatted(
                        ServerInstance.STARTED_SQL,
                        server.startedMicros(),
                        ServerInstance.SOCKET_SQL,
                        socket,
                        restarted);
    }
}
