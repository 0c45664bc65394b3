package io.pgbaton.lab.server;

import io.pgbaton.lab.server.Secrets.Role;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The configuration files of the lab's pgpool-II, as docs/install/pools.md recommends them. */
record PgpoolFiles(Path folder, Secrets secrets) {

    /**
     * Returns a node's backend number. The numbers start at 1 and have gaps, as in real
     * configurations.
     */
    static int number(int index) {
        return 2 * index + 1;
    }

    /** Returns the complete pgpool.conf. */
    String configuration(String address, int port, int pcpPort, List<String> nodes) {
        StringBuilder backends = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            backends.append(
                    """
                    backend_hostname%1$d = '%2$s'
                    backend_port%1$d = 5432
                    backend_weight%1$d = 1
                    backend_flag%1$d = 'ALLOW_TO_FAILOVER'
                    """
                            .formatted(number(i), nodes.get(i)));
        }
        return """
        backend_clustering_mode = 'streaming_replication'
        listen_addresses = '%1$s'
        port = %2$d
        pcp_listen_addresses = '%1$s'
        pcp_port = %3$d
        unix_socket_directories = '%4$s'
        pcp_socket_dir = '%4$s'
        pid_file_name = '%4$s/pgpool.pid'
        logdir = '%4$s'
        %5$s
        enable_pool_hba = on
        pool_passwd = '%6$s'
        num_init_children = 40
        connect_timeout = 1000
        log_pcp_processes = off

        # pgbaton says who the primary is: pgpool promotes nobody, and waits for longer than a failover.
        failover_command = ''
        follow_primary_command = ''
        failover_on_backend_error = off
        search_primary_node_timeout = 10
        sr_check_period = 1
        sr_check_user = '%7$s'
        health_check_period = 5
        health_check_timeout = 5
        health_check_max_retries = 30
        health_check_retry_delay = 1
        health_check_user = '%7$s'
        health_check_database = 'postgres'
        """
                .formatted(
                        address,
                        port,
                        pcpPort,
                        folder.resolve("work"),
                        backends,
                        folder.resolve("pool_passwd"),
                        Role.MONITOR.user());
    }

    /** Returns pool_hba.conf, which requires a password from every client. */
    String access() {
        return "host all all 127.0.0.0/8 scram-sha-256\n";
    }

    /**
     * Returns pool_passwd: the allowed users, with the passwords that pgpool-II also needs to log
     * in to the nodes.
     */
    String passwords() {
        StringBuilder lines = new StringBuilder();
        for (Role role : List.of(Role.APP, Role.MONITOR)) {
            lines.append("%s:TEXT%s\n".formatted(role.user(), secrets.password(role)));
        }
        return lines.toString();
    }

    /** Returns pcp.conf: the PCP users, with passwords hashed as by {@code pg_md5}. */
    String administrators() {
        return "%s:%s\n".formatted(Role.CONTROL.user(), md5(secrets.password(Role.CONTROL)));
    }

    private static String md5(String password) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("MD5")
                                    .digest(password.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM has no MD5", e);
        }
    }
}
