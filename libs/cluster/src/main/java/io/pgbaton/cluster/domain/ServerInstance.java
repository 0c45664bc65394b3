package io.pgbaton.cluster.domain;

/**
 * One run of a PostgreSQL server, from its start to its stop. A copy of a data directory has the
 * same system identifier, markers and promise as the original, but another start time.
 *
 * @param startedMicros {@code pg_postmaster_start_time()} in microseconds since 1970
 * @param socket the address and port on which the server accepted the connection, separated by a
 *     space
 * @param peer the numeric address that the client connected to; empty if unknown
 * @param startToken the {@link StartToken} that the server read at its start; empty if it has none
 */
public record ServerInstance(long startedMicros, String socket, String peer, String startToken) {

    /** SQL for {@link #startedMicros}. Every role may evaluate it. */
    public static final String STARTED_SQL =
            "(extract(epoch from pg_postmaster_start_time()) * 1000000)::bigint";

    /** SQL for {@link #socket}. Every role may evaluate it. */
    public static final String SOCKET_SQL =
            "concat(host(inet_server_addr()), ' ', current_setting('port'))";

    /**
     * Returns whether both values describe the same running server. Two servers that are started
     * together can have the same start time, and then differ in their start tokens. An empty token
     * proves no difference, because {@code ALTER SYSTEM RESET ALL} removes it from a running
     * server.
     */
    public boolean sameRun(ServerInstance other) {
        return startedMicros == other.startedMicros
                && (startToken.equals(other.startToken)
                        || startToken.isEmpty()
                        || other.startToken.isEmpty());
    }

    /**
     * Returns whether both servers were reached at the same address, as seen by both the client and
     * the server.
     */
    public boolean sameAddress(ServerInstance other) {
        return socket.equals(other.socket) && peer.equals(other.peer);
    }
}
