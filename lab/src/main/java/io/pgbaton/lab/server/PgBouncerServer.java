package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/**
 * A PgBouncer whose backends are defined in a configuration fragment that the pool-configurator
 * rewrites.
 *
 * @param upstream the initial backend
 * @param keys whether it logs in to the backend with the SCRAM keys from a client's login; false
 *     for pgpool-II, which uses a new salt for each login and so requires the password
 */
public record PgBouncerServer(
        String name,
        String address,
        InetSocketAddress upstream,
        boolean keys,
        Secrets secrets,
        RunFolder run)
        implements Server {
    /** The port of every PgBouncer. */
    public static final int PORT = Machine.port(6432);

    @Override
    public String host() {
        return name;
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(new InetSocketAddress(address, PORT));
    }

    /** Returns the file with the database entries, which the main configuration includes. */
    public Path fragment() {
        return run.of(name).resolve("databases.ini");
    }

    @Override
    public void prepare() {
        Path directory = run.make(run.of(name));
        RunFolder.writeAtomically(
                fragment(),
                "orders = host=%s port=%d dbname=orders\n"
                        .formatted(
                                new LabNames(run).in(upstream.getHostString()),
                                upstream.getPort()));
        RunFolder.writeAtomically(configuration(), settings());
        Secrets.writePrivately(
                directory.resolve("users"),
                user(Role.APP) + user(Role.CONTROL) + user(Role.MONITOR),
                true);
    }

    @Override
    public Launch launch() {
        Launch launch =
                Launch.asPostgres(List.of("pgbouncer", configuration().toString()))
                        .with(Priority.AWAITED);
        return Machine.privileged() ? launch.withHostsFile(new LabNames(run).poolHosts()) : launch;
    }

    @Override
    public boolean ready() {
        return Endpoints.open(addresses().getFirst());
    }

    /** Connects to the application's database, as the application does. */
    public Connection connect(Properties extra) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", Role.APP.user());
        properties.setProperty("password", secrets.password(Role.APP));
        properties.setProperty("connectTimeout", "2");
        properties.setProperty("prepareThreshold", "0");
        new PostgresTls(run).set(properties);
        properties.putAll(extra);
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address + ":" + PORT + "/orders", properties);
    }

    private String settings() {
        return """
        [databases]
        %%include %s

        [pgbouncer]
        listen_addr = %s
        listen_port = %d
        unix_socket_dir =
        auth_type = scram-sha-256
        auth_file = %s
        admin_users = %s
        max_client_conn = 500
        default_pool_size = 20
        %s
        %s\
        """
                .formatted(
                        fragment(),
                        address,
                        PORT,
                        run.of(name).resolve("users"),
                        Role.CONTROL.user(),
                        recommended(),
                        new PostgresTls(run).pool(name));
    }

    /**
     * Returns the settings that the playbook writes and docs/install/pools.md recommends. The lab
     * uses no other tuning.
     */
    public static String recommended() {
        try (InputStream settings = PgBouncerServer.class.getResourceAsStream("/pools.ini")) {
            return new String(
                    Objects.requireNonNull(settings).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read pools.ini of the lab's own jar", e);
        }
    }

    private String user(Role role) {
        return "\"%s\" \"%s\"\n"
                .formatted(role.user(), keys ? secrets.scram(role) : secrets.password(role));
    }

    private Path configuration() {
        return run.of(name).resolve("pgbouncer.ini");
    }
}
