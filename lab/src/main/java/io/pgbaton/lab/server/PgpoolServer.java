package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Secrets.Role;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/**
 * A pgpool-II in front of all nodes.
 *
 * @param nodes the addresses of the nodes, in order
 */
public record PgpoolServer(
        String name, String address, List<String> nodes, Secrets secrets, RunFolder run)
        implements Server {

    private static final int PORT = 9999;
    private static final int PCP_PORT = 9898;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    public PgpoolServer {
        nodes = List.copyOf(nodes);
    }

    @Override
    public String host() {
        return name;
    }

    /** Returns the client address and the PCP address. */
    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(
                new InetSocketAddress(address, PORT), new InetSocketAddress(address, PCP_PORT));
    }

    @Override
    public void prepare() {
        run.make(folder());
        Commands.run(
                "install",
                "-d",
                "-m",
                "755",
                "-o",
                "postgres",
                "-g",
                "postgres",
                folder().resolve("work").toString());
        PgpoolFiles settings = new PgpoolFiles(folder(), secrets);
        RunFolder.writeAtomically(
                file("pgpool.conf"),
                settings.configuration(
                        address,
                        PORT,
                        PCP_PORT,
                        nodes.stream().map(new LabNames(run)::in).toList()));
        RunFolder.writeAtomically(file("pool_hba.conf"), settings.access());
        Secrets.writePrivately(file("pcp.conf"), settings.administrators(), true);
        Secrets.writePrivately(file("pool_passwd"), settings.passwords(), true);
    }

    @Override
    public Launch launch() {
        return Launch.asPostgres(
                        List.of(
                                "pgpool",
                                "-n",
                                "-D",
                                "-f",
                                file("pgpool.conf").toString(),
                                "-F",
                                file("pcp.conf").toString(),
                                "-a",
                                file("pool_hba.conf").toString()))
                .withHostsFile(new LabNames(run).poolHosts())
                .with(Priority.DATABASE);
    }

    /** Returns whether a client can reach a node through pgpool-II. Its port opens much earlier. */
    @Override
    public boolean ready() {
        if (!Endpoints.open(addresses().getFirst())) {
            return false;
        }
        Properties quickly = new Properties();
        quickly.setProperty("connectTimeout", "1");
        quickly.setProperty("socketTimeout", "1");
        try (Connection connection = connect(quickly)) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Connects to the application's database, as the application does. */
    public Connection connect(Properties extra) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", Role.APP.user());
        properties.setProperty("password", secrets.password(Role.APP));
        properties.setProperty("connectTimeout", "2");
        properties.putAll(extra);
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address + ":" + PORT + "/orders", properties);
    }

    /**
     * Runs a PCP command for a node, as an operator would.
     *
     * @param command the program, such as {@code pcp_detach_node}
     */
    public void order(String command, PostgresServer node) {
        Path password = folder().resolve("pcppass");
        Secrets.writePrivately(
                password, "*:*:*:%s\n".formatted(secrets.password(Role.CONTROL)), false);
        String[] whole = {
            "env",
            "PCPPASSFILE=" + password,
            command,
            "--host=" + address,
            "--port=" + PCP_PORT,
            "--username=" + Role.CONTROL.user(),
            "--no-password",
            "--node-id=" + PgpoolFiles.number(nodes.indexOf(node.address()))
        };
        // PCP is briefly unavailable at startup and after each command.
        Await.until("pgpool-II to accept " + command, TIMEOUT, () -> taken(whole));
    }

    private static boolean taken(String... command) {
        try {
            Commands.run(command);
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    private Path folder() {
        return run.of(name);
    }

    private Path file(String file) {
        return folder().resolve(file);
    }
}
