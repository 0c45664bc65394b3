package io.pgbaton.cli.check;

import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.Keywords;
import io.pgbaton.connect.node.ConnectionStringLogin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The connection options and arguments of psql; a mixin. */
final class ConnectionOptions {

    /** The value of {@code -h} when none is given. No argument can contain this character. */
    private static final String NO_VALUE = "\0";

    @Parameters(
            paramLabel = "CONNECTION",
            arity = "0..*",
            description =
                    "A connection string such as \"host=db1,db2 user=postgres\", a postgresql:// URI,"
                            + " or a list of hosts. With -h, -p, -U or -d: DBNAME and USERNAME, as"
                            + " for psql.")
    private List<String> arguments = List.of();

    @Option(
            names = {"-h", "--host"},
            paramLabel = "HOST",
            arity = "0..1",
            fallbackValue = NO_VALUE,
            description =
                    "Connect to these hosts, separated by commas, or to a socket directory (default: the local socket)."
                            + " -h without a value shows this help.")
    private @Nullable String host;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "Connect to this port, or give one port for each host (default: 5432).")
    private @Nullable String port;

    @Option(
            names = {"-U", "--username"},
            paramLabel = "USERNAME",
            description = "Connect as this role (default: the operating system user).")
    private @Nullable String user;

    @Option(
            names = {"-d", "--dbname"},
            paramLabel = "DBNAME",
            description =
                    "Connect to this database, given as a name, a connection string or a URI (default: postgres).")
    private @Nullable String database;

    @Option(
            names = {"-w", "--no-password"},
            description = "Never prompt for a password.")
    private boolean neverPrompt;

    @Option(
            names = {"-W", "--password"},
            description = "Prompt for a password before connecting.")
    private boolean promptFirst;

    /** Returns whether {@code -h} or {@code --host} was given without a value. */
    boolean lacksHost() {
        return NO_VALUE.equals(host);
    }

    boolean promptsOnDemand() {
        return !neverPrompt && !promptFirst;
    }

    boolean promptsFirst() {
        return promptFirst && !neverPrompt;
    }

    /** Returns whether any connection option other than the host was given. */
    boolean hasOtherOptions() {
        return port != null || user != null || database != null || neverPrompt || promptFirst;
    }

    /**
     * @throws UsageException if the parameters are invalid or not supported
     */
    ConnectionStringLogin login(Map<String, String> environment, @Nullable String password) {
        try {
            ConnectionString string = ConnectionString.of(keywords(), environment);
            return new ConnectionStringLogin(
                    password == null ? string : string.with("password", password), "postgres");
        } catch (IllegalArgumentException e) {
            throw new UsageException("connection parameters: " + e.getMessage());
        }
    }

    /**
     * Returns a suffix for an error message that says whether a bare argument was taken as a host
     * or as a database, in case the user meant the other.
     */
    String hint() {
        if (arguments.isEmpty() || Keywords.isConnectionString(String.join(" ", arguments))) {
            return "";
        }
        if (isHostList()) {
            return "; the argument was taken as a host: for a database, use -d";
        }
        return host == null && database == null
                ? "; the first argument was taken as a database: for a host, use -h"
                : "";
    }

    /**
     * Returns the libpq parameters that the options and arguments specify. As in psql, a connection
     * string in place of the database name overrides the options.
     */
    private Map<String, String> keywords() {
        if (isHostList()) {
            return Map.of("host", String.join(" ", arguments).strip());
        }
        List<String> rest = new ArrayList<>(positionals());
        String dbname = database != null || rest.isEmpty() ? database : rest.removeFirst();
        String role = user != null || rest.isEmpty() ? user : rest.removeFirst();
        if (!rest.isEmpty() || (user == null && role != null && role.contains("="))) {
            throw new IllegalArgumentException(
                    "there are too many arguments; give at most DBNAME and USERNAME, or one connection string");
        }
        Map<String, String> keywords = new HashMap<>();
        put(keywords, "host", host);
        put(keywords, "port", port);
        put(keywords, "user", role);
        if (dbname != null && Keywords.isConnectionString(dbname)) {
            keywords.putAll(Keywords.of(dbname));
        } else {
            put(keywords, "dbname", dbname);
        }
        return keywords;
    }

    private static void put(Map<String, String> keywords, String keyword, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            keywords.put(keyword, value);
        }
    }

    /**
     * Returns whether the arguments are a list of hosts, as in {@code check db1,db2}. Unlike psql,
     * this command accepts that form.
     */
    private boolean isHostList() {
        String text = String.join(" ", arguments).strip();
        return Stream.of(host, port, user, database).allMatch(Objects::isNull)
                && !text.isEmpty()
                && !Keywords.isConnectionString(text)
                && (arguments.size() == 1 || text.contains(","));
    }

    /**
     * Returns the positional arguments, with the words of an unquoted connection string joined into
     * one.
     */
    private List<String> positionals() {
        if (arguments.size() < 2 || !Keywords.isConnectionString(String.join(" ", arguments))) {
            return arguments;
        }
        // A word after a comma, an equals sign or a password is part of the connection string, not
        // a user name.
        boolean withUser =
                arguments.size() == 2
                        && !arguments.getLast().matches("(?s).*[=,'].*")
                        && !arguments.getFirst().matches("(?s).*([,=]|password\\s*=\\s*\\S*)\\s*");
        return withUser ? arguments : List.of(String.join(" ", arguments));
    }
}
