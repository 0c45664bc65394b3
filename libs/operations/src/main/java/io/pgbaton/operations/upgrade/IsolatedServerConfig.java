package io.pgbaton.operations.upgrade;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Configures an isolated server that accepts only local socket connections, archives no WAL and
 * runs no background jobs.
 */
record IsolatedServerConfig(Path data) {

    private static final String ISOLATION_SETTINGS =
            """
            listen_addresses = ''
            unix_socket_directories = '%s'
            archive_mode = off
            wal_level = logical
            max_connections = 100
            max_prepared_transactions = 100
            max_worker_processes = 0
            max_logical_replication_workers = 0
            hot_standby = off
            min_wal_size = %dMB
            max_wal_size = %2$dMB
            log_timezone = UTC
            timezone = UTC
            """;

    /**
     * Overwrites the configuration files in the data directory.
     *
     * @param megabytes the value of {@code min_wal_size} and {@code max_wal_size}; at least two WAL
     *     segments
     * @param more additional lines for {@code postgresql.conf}
     */
    void configure(long megabytes, String more) {
        write(
                data.resolve("postgresql.conf"),
                ISOLATION_SETTINGS.formatted(quoted(data.toString()), megabytes) + more);
        write(data.resolve("postgresql.auto.conf"), "");
        write(data.resolve("pg_hba.conf"), "local all all trust\n");
        write(data.resolve("pg_ident.conf"), "");
    }

    static void write(Path file, String text) {
        try {
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw unwritten(file, e);
        }
    }

    static BackupException unwritten(Path file, IOException e) {
        return new BackupException("cannot write " + file + ": " + e.getMessage(), e);
    }

    /** Escapes a value for use inside single quotes in a configuration file. */
    static String quoted(String value) {
        return value.replace("'", "''");
    }
}
