package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PassFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The login that a user's connection string describes. As in libpq, the password is the given one,
 * or that of the password file, or none. {@code connect.postgres.LibpqDialer} connects with it.
 */
public final class ConnectionStringLogin {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A placeholder for the password file that every role must name. It is never opened, because
     * the login carries the password.
     */
    private static final Path NO_FILE = Path.of("/dev/null");

    private final ConnectionString string;
    private final ClientOptions options;
    private final ClusterSpec.Role role;
    private final String database;
    private final Path passFile;
    private final Duration timeout;

    /**
     * Creates the login for a connection string.
     *
     * @param database the database to use if the string names none, or null for the database named
     *     after the role
     * @throws IllegalArgumentException if a parameter is invalid; the message says why and what to
     *     do
     */
    public ConnectionStringLogin(ConnectionString string, @Nullable String database) {
        String user = string.value("user").orElse(System.getProperty("user.name"));
        this.string = string;
        this.options = ClientOptions.of(string);
        this.role = new ClusterSpec.Role(user, NO_FILE, options.tls().encryption());
        this.database = string.value("dbname").orElse(database == null ? user : database);
        this.passFile =
                string.value("passfile").map(Path::of).orElse(string.home().resolve(".pgpass"));
        this.timeout =
                string.value("connect_timeout")
                        .map(ConnectionStringLogin::seconds)
                        .orElse(DEFAULT_TIMEOUT);
    }

    private static Duration seconds(String text) {
        if (!text.strip().matches("-?[0-9]{1,6}")) {
            throw new IllegalArgumentException("connect_timeout must be a whole number of seconds");
        }
        int seconds = Integer.parseInt(text.strip());
        return seconds <= 0 ? DEFAULT_TIMEOUT : Duration.ofSeconds(seconds);
    }

    public ConnectionString string() {
        return string;
    }

    public String user() {
        return role.user();
    }

    public String database() {
        return database;
    }

    /** Returns the database to which psql would connect with this connection string. */
    public String databaseOfPsql() {
        return string.value("dbname").orElse(user());
    }

    /** Returns the login timeout, which is set by {@code connect_timeout}. */
    public Duration connectTimeout() {
        return timeout;
    }

    /** Returns the login for one server, in the connection string's database. */
    public Login forServer(NodeAddress server, String applicationName) {
        return forServer(server, database, applicationName);
    }

    /**
     * Returns the login for a database on one server, which need not be listed in the connection
     * string. If the password file has no entry for that server, the entry for a listed server is
     * used, because all nodes of a cluster have the same roles.
     */
    public Login forServer(NodeAddress server, String otherDatabase, String applicationName) {
        String password =
                string.value("password")
                        .or(() -> saved(otherDatabase, List.of(server)))
                        .or(() -> saved(database, string.servers()))
                        .or(() -> saved(databaseOfPsql(), string.servers()))
                        .orElse("");
        return new Login(
                role,
                otherDatabase,
                applicationName,
                false,
                password,
                options.forHost(string.hostName(server)),
                null);
    }

    private Optional<String> saved(String forDatabase, List<NodeAddress> servers) {
        return PassFile.password(
                passFile,
                user(),
                forDatabase,
                servers.stream().flatMap(this::passFileAddresses).toList());
    }

    /** Returns the host names under which the password file may list a server. */
    private Stream<NodeAddress> passFileAddresses(NodeAddress server) {
        String name = string.hostName(server);
        return (UnixSockets.isDefault(name) ? Stream.of(name, "localhost") : Stream.of(name))
                .map(host -> ConnectionString.addressOf(host, server.port()));
    }
}
