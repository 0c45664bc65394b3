package io.pgbaton.lab.chaos;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A server outside the cluster, to whose table of inserts the cluster subscribes with PostgreSQL's
 * default options. No fault affects it, and it stops with the lab.
 */
record Publisher(PostgresServer server) {

    private static final String ADDRESS = "127.0.0.18";

    /** Starts the server, and creates the subscription on the cluster's primary. */
    static Publisher start(Lab lab, PostgresServer primary) {
        Secrets secrets = primary.secrets();
        PostgresServer server =
                new PostgresServer(
                        "publisher", ADDRESS, Optional.empty(), null, false, secrets, lab.run());
        lab.startFurther(List.of(server));
        LoadClient.createTable(() -> server.connect(Role.APP, "orders"));
        LoadClient.createTable(() -> primary.connect(Role.APP, "orders"));
        server.asSuperuser(
                """
                alter system set archive_command = '/bin/true';
                select pg_reload_conf();
                \\connect orders
                create publication feed for table %s;
                """
                        .formatted(LoadClient.TABLE));
        primary.asSuperuser(
                """
                \\connect orders
                create subscription feed connection 'host=%s dbname=orders user=%s password=%s'
                  publication feed with (copy_data = false);
                """
                        .formatted(
                                ADDRESS,
                                Role.REPLICATION.user(),
                                secrets.password(Role.REPLICATION)));
        return new Publisher(server);
    }

    Connection connect() throws SQLException {
        return server.connect(Role.APP, "orders");
    }
}
