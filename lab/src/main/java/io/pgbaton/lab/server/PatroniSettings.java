package io.pgbaton.lab.server;

import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;

/** The configuration files of a Patroni node. */
final class PatroniSettings {

    private PatroniSettings() {}

    /**
     * Returns the cluster-wide dynamic configuration, which Patroni stores in etcd when its first
     * node becomes the leader.
     *
     * <p>The timeouts are the shortest that Patroni accepts: {@code loop_wait + 2 * retry_timeout
     * <= ttl}.
     */
    static String dynamic() {
        return """
        {"ttl": 20, "loop_wait": 1, "retry_timeout": 3, "synchronous_mode": true,
         "postgresql": {"use_pg_rewind": true, "use_slots": true, "parameters": {
           "max_connections": 100, "max_wal_senders": 20, "max_replication_slots": 10,
           "wal_level": "replica", "wal_log_hints": "on", "hot_standby": "on",
           "wal_keep_size": "256MB", "shared_buffers": "64MB", "min_wal_size": "2MB",
           "wal_receiver_timeout": "3s",
           "wal_retrieve_retry_interval": "100ms",
           "log_timezone": "UTC", "timezone": "UTC"}}}
        """;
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
        %s"""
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
