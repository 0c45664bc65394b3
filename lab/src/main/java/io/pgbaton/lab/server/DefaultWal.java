package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import java.util.List;

/**
 * Replaces the WAL settings that the lab tunes for small, fast tests with PostgreSQL's defaults.
 * {@code wal_keep_size} gets the value that docs/install/servers.md asks for. The replication
 * timeouts and {@code wal_retrieve_retry_interval} already have theirs.
 */
public final class DefaultWal {

    private DefaultWal() {}

    /** Stores the settings on a running node. They take effect at its next start. */
    public static void configure(PostgresServer node) {
        node.asSuperuser(
                """
                ALTER SYSTEM SET wal_level = replica;
                ALTER SYSTEM SET wal_log_hints = off;
                ALTER SYSTEM SET min_wal_size = '80MB';
                ALTER SYSTEM SET wal_keep_size = '1GB';
                """);
    }

    /** Changes a cleanly stopped node to 16 MB WAL segments. Its standbys must be re-cloned. */
    public static void resizeSegments(PostgresServer node) {
        Commands.runAsPostgres(
                "",
                List.of(
                        node.programs() + "pg_resetwal",
                        "--wal-segsize=16",
                        node.run().of(node.name()).resolve("data").toString()));
    }
}
