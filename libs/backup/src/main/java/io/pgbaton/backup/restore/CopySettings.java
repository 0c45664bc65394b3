package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * Writes a restored copy's own configuration in place of the cluster's. With the cluster's
 * configuration, the copy would archive to the cluster's repository, replicate from its primary,
 * and run its jobs.
 */
final class CopySettings {

    private static final String ISOLATION_SETTINGS =
            """
            # Written by pgbaton restore, to isolate this copy from the cluster. The original settings are in
            # postgresql.conf.cluster; the other configuration files have the same suffix.
            listen_addresses = ''
            unix_socket_directories = '%s'
            archive_mode = off
            max_connections = 100
            max_prepared_transactions = 100
            max_logical_replication_workers = 0
            hot_standby = off
            min_wal_size = %dMB
            max_wal_size = %dMB
            log_timezone = UTC
            timezone = UTC
            """;

    private static final List<String> FILES =
            List.of("postgresql.conf", "postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf");

    /** The suffix under which a copy keeps the cluster's original configuration files. */
    private static final String ORIGINAL_SUFFIX = ".cluster";

    /**
     * PostgreSQL's default {@code min_wal_size}. The next constant is its default {@code
     * max_wal_size}.
     */
    private static final long MIN_MEGABYTES = 80;

    private static final long MAX_MEGABYTES = 1024;

    /**
     * The copy's {@code pg_hba.conf}. Trusting local connections is safe: only the owner, who can
     * read the data anyway, can access the socket's directory.
     */
    private static final String ACCESS =
            """
            local  all  all       trust
            host   all  all  all  scram-sha-256
            """;

    /**
     * Formats the recovery target with {@code +00} instead of Z, because PostgreSQL has not loaded
     * time zone names when it reads the setting.
     */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS'+00'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final Path data;

    CopySettings(Path data) {
        this.data = data;
    }

    /**
     * Configures the copy to replay archived WAL at its next start.
     *
     * @param timeline the value for {@code recovery_target_timeline}
     * @param segmentSize the WAL segment size in bytes; {@code min_wal_size} and {@code
     *     max_wal_size} must be at least twice as large
     */
    void configureRecovery(RecoveryTarget target, String timeline, long segmentSize) {
        for (String file : FILES) {
            Path cluster = data.resolve(file);
            if (Files.exists(cluster)) {
                move(cluster, data.resolve(file + ORIGINAL_SUFFIX));
            }
        }
        long two = 2 * segmentSize >> 20;
        write(
                "postgresql.conf",
                ISOLATION_SETTINGS.formatted(
                        data.toString().replace("'", "''"),
                        Math.max(MIN_MEGABYTES, two),
                        Math.max(MAX_MEGABYTES, 2 * two)));
        write("pg_hba.conf", ACCESS);
        write("pg_ident.conf", "");
        write("recovery.signal", "");
        write(
                "postgresql.auto.conf",
                "restore_command = '%s'%nrecovery_target_timeline = '%s'%n%s"
                        .formatted(
                                WalSupply.COMMAND,
                                timeline,
                                target.latest()
                                        ? ""
                                        : stopAt(target)
                                                + "\nrecovery_target_action = 'promote'\n"));
    }

    private static String stopAt(RecoveryTarget target) {
        if (target.time() != null) {
            return "recovery_target_time = '%s'".formatted(TIME.format(target.time()));
        }
        if (target.restorePoint() != null) {
            return "recovery_target_name = '%s'"
                    .formatted(target.restorePoint().replace("\\", "\\\\").replace("'", "''"));
        }
        // WAL records have only the low 32 bits of a transaction ID.
        return "recovery_target_inclusive = off\n"
                + (target.beforeXid() == null
                        ? "recovery_target_lsn = '%s'".formatted(target.lsn())
                        : "recovery_target_xid = '%s'"
                                .formatted(
                                        Integer.toUnsignedString(target.beforeXid().intValue())));
    }

    /** Removes the recovery settings after recovery, so that the copy starts as a normal server. */
    void clearRecoverySettings() {
        write("postgresql.auto.conf", "");
    }

    /**
     * Restores the cluster's original configuration files, when the copy becomes a cluster node.
     */
    void restoreClusterSettings() {
        try {
            for (String file : FILES) {
                Files.deleteIfExists(data.resolve(file));
                Path cluster = data.resolve(file + ORIGINAL_SUFFIX);
                if (Files.exists(cluster)) {
                    move(cluster, data.resolve(file));
                }
            }
        } catch (IOException e) {
            throw unwritten(e);
        }
    }

    private void move(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw unwritten(e);
        }
    }

    private void write(String file, String text) {
        Path path = data.resolve(file);
        try {
            Files.writeString(path, text, StandardCharsets.UTF_8);
            CopyOwner.chown(path);
        } catch (IOException e) {
            throw unwritten(e);
        }
    }

    private BackupException unwritten(IOException e) {
        return new BackupException(
                "cannot write the settings of the copy in " + data + ": " + e.getMessage(), e);
    }
}
