package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Machine;
import java.nio.file.Path;

/** The configuration files of the lab's PostgreSQL nodes. */
final class PostgresSettings {

    private static final String ACCESS =
            LocalSocket.access()
                    + """
                    host   replication  pgbaton,pgbaton_repl  127.0.0.0/8  scram-sha-256
                    host   all          pgbaton_repl  127.0.0.0/8  scram-sha-256
                    host   all          pgbaton,pgbaton_monitor  127.0.0.0/8  scram-sha-256
                    host   orders       app                   127.0.0.0/8  scram-sha-256
                    """;

    /**
     * Settings for small, nearly idle nodes. They are appended, and so override the earlier lines.
     */
    static final String SMALL_NODE_SETTINGS =
            """
            shared_buffers = 2MB
            wal_level = replica
            wal_keep_size = 2MB
            max_wal_size = 4MB
            autovacuum = off
            # On hosts of their own they would not all write to one disk.
            fsync = off
            """;

    private PostgresSettings() {}

    /**
     * Returns the complete postgresql.conf. pgbaton sets the quorum rule with ALTER SYSTEM when it
     * adopts the cluster.
     */
    static String configuration(String name, String address, Path sockets) {
        return """
        cluster_name = '%s'
        listen_addresses = '%s'
        port = %d
        unix_socket_directories = '%s'
        max_connections = 100
        max_prepared_transactions = 2
        shared_buffers = 64MB
        password_encryption = scram-sha-256
        fsync = on
        wal_level = logical
        wal_log_hints = on
        wal_keep_size = 256MB
        # Two segments: a promotion renames each that is spare, and syncs that (docs/install/servers.md).
        min_wal_size = 2MB
        # With four nodes pgbaton alone needs 11 (docs/install/servers.md); a standby's must not be lower.
        max_wal_senders = 20
        max_replication_slots = 10
        hot_standby = on
        synchronous_standby_names = ''
        # With the default of 5 s a promotion that arrives while the stream breaks sleeps 5 s.
        # A standby without a primary starts a WAL receiver at this interval.
        wal_retrieve_retry_interval = 1s
        shared_preload_libraries = 'pgbaton_commit_guard'
        wal_receiver_timeout = 3s
        tcp_keepalives_idle = 30
        tcp_keepalives_interval = 10
        tcp_keepalives_count = 6
        log_line_prefix = '%%m [%%p] %%q%%u@%%d %%a '
        log_timezone = UTC
        timezone = UTC
        """
                        .formatted(
                                name, address, PostgresServer.PORT, new LocalSocket(sockets).host())
                // Without the toolbox's own /dev/shm, a killed server would leave its segments
                // there.
                + (Machine.privileged() ? "" : "dynamic_shared_memory_type = mmap\n");
    }

    /**
     * Returns pg_hba.conf. It has no trust entries, and the superuser can connect only over the
     * local socket.
     *
     * @param encrypted whether to accept only encrypted connections, and also require a client
     *     certificate from the monitor role
     */
    static String access(boolean encrypted) {
        return encrypted
                ? ACCESS.replace("host ", "hostssl ")
                        .replace("pgbaton,pgbaton_monitor  127", "pgbaton  127")
                        .concat(
                                "hostssl all pgbaton_monitor 127.0.0.0/8 scram-sha-256"
                                        + " clientcert=verify-ca\n")
                : ACCESS;
    }

    /** Returns the {@code primary_conninfo} line for a standby. */
    static String primaryConnection(String name, String upstream, Path passFile) {
        return """
        primary_conninfo = 'host=%s port=%d user=%s passfile=%s application_name=%s \
        connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=3 \
        tcp_user_timeout=60000 options=--wal_sender_timeout=60s dbname=postgres'
        """
                .formatted(
                        upstream,
                        PostgresServer.PORT,
                        Secrets.Role.REPLICATION.user(),
                        passFile,
                        name);
    }
}
