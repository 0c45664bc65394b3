package io.pgbaton.lab.server;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The configuration files of a Patroni node. */
final class PatroniSettings {

    private static final String PARAMETERS =
            """
            max_connections = 100
            max_wal_senders = 20
            max_replication_slots = 10
            wal_level = replica
            wal_log_hints = on
            hot_standby = on
            wal_keep_size = 256MB
            shared_buffers = 64MB
            min_wal_size = 2MB
            wal_receiver_timeout = 3s
            wal_retrieve_retry_interval = 1s
            shared_preload_libraries = pgbaton_commit_guard
            log_timezone = UTC
            timezone = UTC
            """;

    private static final Pattern SETTING = Pattern.compile("(?m)^(\\w+) = ('[^']*'|\\S+)");

    private PatroniSettings() {}

    /**
     * Returns the cluster-wide dynamic configuration, which Patroni stores in etcd when its first
     * node becomes the leader.
     *
     * <p>The timeouts are the shortest that Patroni accepts: {@code loop_wait + 2 * retry_timeout
     * <= ttl}.
     *
     * @param overrides lines of a postgresql.conf, which replace the lab's small settings
     */
    static String dynamic(String overrides) {
        ObjectNode root =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("ttl", 20)
                        .put("loop_wait", 1)
                        .put("retry_timeout", 3)
                        .put("synchronous_mode", true);
        ObjectNode parameters =
                root.putObject("postgresql")
                        .put("use_pg_rewind", true)
                        .put("use_slots", true)
                        .put("remove_data_directory_on_rewind_failure", true)
                        .putObject("parameters");
        SETTING.matcher(PARAMETERS + overrides)
                .results()
                .forEach(line -> parameters.put(line.group(1), line.group(2).replace("'", "")));
        return root.toString();
    }

    /** Returns the Patroni configuration file of one node. */
    static String node(PostgresServer node, String etcd, Path data, Path sockets, Path passFile) {
        String address = node.address();
        Secrets secrets = node.secrets();
        StringBuilder access = new StringBuilder();
        PostgresSettings.access(false)
                .lines()
                .forEach(line -> access.append("    - ").append(line + "\n"));
        return """
        scope: orders
        namespace: /service
        name: %s
        restapi:
          listen: %s:8008
          connect_address: %s:8008
          authentication: { username: patroni, password: "%s" }
        etcd3: { hosts: "%s" }
        postgresql:
          listen: %s:5432
          connect_address: %s:5432
          data_dir: %s
          bin_dir: %s
          pgpass: %s
          use_unix_socket: true
          authentication:
            superuser: { username: postgres }
            replication: { username: %s, password: "%s" }
            rewind: { username: %s, password: "%s" }
          parameters: { unix_socket_directories: %s, password_encryption: scram-sha-256 }
          pg_hba:
        %s\
        """
                .formatted(
                        node.name(),
                        address,
                        address,
                        Secrets.read(secrets.patroniFile()),
                        etcd,
                        address,
                        address,
                        data,
                        node.programs(),
                        passFile,
                        Role.REPLICATION.user(),
                        secrets.password(Role.REPLICATION),
                        Role.REPLICATION.user(),
                        secrets.password(Role.REPLICATION),
                        sockets,
                        access);
    }
}
