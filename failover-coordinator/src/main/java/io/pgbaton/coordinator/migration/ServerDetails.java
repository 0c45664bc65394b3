package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.adoption.ServerVersion;
import java.time.Duration;
import java.util.List;

/**
 * The facts about one server that a migration checks, beyond those of an adoption.
 *
 * @param detached whether it is a standby that does not stream
 * @param freeSlots how many replication slots pgbaton can use
 * @param overridesSync whether {@code ALTER SYSTEM} has set {@code synchronous_standby_names}
 * @param loadedFiles all configuration files that the server reads
 */
record ServerDetails(
        ServerVersion version,
        boolean detached,
        int freeSlots,
        boolean overridesSync,
        String configFile,
        List<String> loadedFiles,
        String archiveCommand,
        String libraries) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final String QUERY =
            """
            select current_setting('server_version_num') as version,
                   pg_is_in_recovery() and not exists (select from pg_stat_wal_receiver where status = 'streaming') as detached,
                   current_setting('max_replication_slots')::int
                     - (select count(*) from pg_replication_slots where slot_name !~ '^pgbaton_[0-9]+_') as free_slots,
                   exists (select from pg_file_settings
                            where name = 'synchronous_standby_names' and sourcefile like '%/postgresql.auto.conf') as overrides_sync,
                   current_setting('config_file') as config_file,
                   (select string_agg(distinct sourcefile, chr(10)) from pg_file_settings) as loaded_files,
                   current_setting('archive_command') as archive_command,
                   current_setting('shared_preload_libraries') as libraries
            """;

    static ServerDetails read(NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node node)
            throws NodeException {
        try (Session session =
                dialer.connect(
                        node.address(),
                        Login.readOnly(spec.credentials().control(), ControlSession.DATABASE),
                        TIMEOUT)) {
            Rows row = session.query(QUERY, TIMEOUT);
            return new ServerDetails(
                    new ServerVersion(row.integer(0, "version")),
                    row.isTrue(0, "detached"),
                    row.integer(0, "free_slots"),
                    row.isTrue(0, "overrides_sync"),
                    row.text(0, "config_file"),
                    row.textOrEmpty(0, "loaded_files").lines().toList(),
                    row.text(0, "archive_command"),
                    row.text(0, "libraries"));
        }
    }
}
