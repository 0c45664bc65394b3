package io.pgbaton.cluster.access;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * PostgreSQL connection parameters, resolved in the same order as in libpq: explicit parameters
 * first, then the service file, then the environment. {@code connect.node.ConnectionStringLogin}
 * connects with the result.
 *
 * @param servers one or more servers; the host of each is the address to connect to: its {@code
 *     hostaddr}, its name, or a socket directory
 * @param hostNames the {@code host} of each server that also has a {@code hostaddr}
 * @param keywords the parameters that have a value
 * @param home the directory of the user's password file and certificates
 */
public record ConnectionString(
        List<NodeAddress> servers,
        Map<NodeAddress, String> hostNames,
        Map<String, String> keywords,
        Path home) {

    /** PostgreSQL's default port. */
    public static final int DEFAULT_PORT = 5432;

    public ConnectionString {
        servers = List.copyOf(servers);
        hostNames = Map.copyOf(hostNames);
        keywords = Map.copyOf(keywords);
    }

    /**
     * Parses a keyword/value string, a URI, or a plain list of hosts such as {@code db1,db2:5433}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message explains how to fix it
     *     and never contains a password
     */
    public static ConnectionString parse(String text, Map<String, String> environment) {
        return of(
                Keywords.isConnectionString(text) || text.isBlank()
                        ? Keywords.of(text)
                        : Map.of("host", text.strip()),
                environment);
    }

    /**
     * Completes the given parameters from the service file and the environment. An empty {@code
     * host}, {@code hostaddr} or {@code port} selects the built-in default; any other empty
     * parameter is treated as not given.
     *
     * @throws IllegalArgumentException as {@link #parse} does
     */
    public static ConnectionString of(Map<String, String> given, Map<String, String> environment) {
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        Map<String, String> keywords = LibpqKeywords.validateAndNormalize(given);
        // Ignore empty values: an unset shell variable in a script must neither hide PGPASSWORD nor
        // weaken PGSSLMODE.
        keywords.entrySet()
                .removeIf(entry -> entry.getValue().isEmpty() && !namesServer(entry.getKey()));
        String service = keywords.getOrDefault("service", environment.get("PGSERVICE"));
        if (service != null && !service.isEmpty()) {
            ServiceFile.read(
                            service,
                            keywords.getOrDefault(
                                    "servicefile", environment.getOrDefault("PGSERVICEFILE", "")),
                            environment.getOrDefault("PGSYSCONFDIR", ""),
                            home)
                    .forEach((keyword, value) -> {
                        if (!value.isEmpty() || namesServer(keyword)) {
                            keywords.putIfAbsent(keyword, value);
                        }
                    });
        }
        LibpqKeywords.addDefaults(keywords, environment);
        keywords.values().removeIf(String::isEmpty);
        return withServers(keywords, home);
    }

    private static boolean namesServer(String keyword) {
        return List.of("host", "hostaddr", "port").contains(keyword);
    }

    private static ConnectionString withServers(Map<String, String> keywords, Path home) {
        List<String> hosts = list(keywords, "host");
        List<String> addresses = list(keywords, "hostaddr");
        List<String> ports = list(keywords, "port");
        if (!hosts.isEmpty() && !addresses.isEmpty() && hosts.size() != addresses.size()) {
            throw new IllegalArgumentException(
                    "host has %d entries, but hostaddr (or PGHOSTADDR) has %d; specify one address for each host"
                            .formatted(hosts.size(), addresses.size()));
        }
        int count = Math.max(1, Math.max(hosts.size(), addresses.size()));
        if (ports.size() > 1 && ports.size() != count) {
            throw new IllegalArgumentException(
                    "there are %d ports for %d hosts; specify one port, or one for each host"
                            .formatted(ports.size(), count));
        }
        List<NodeAddress> servers = new ArrayList<>();
        Map<NodeAddress, String> hostNames = new HashMap<>();
        for (int i = 0; i < count; i++) {
            String host = entry(hosts, i);
            String address = entry(addresses, i);
            int port = port(entry(ports, ports.size() == 1 ? 0 : i));
            if (address.isEmpty()) {
                servers.add(server(i + 1, host, port));
            } else if (host.isEmpty() || UnixSockets.isDirectory(host)) {
                servers.add(addressOf(numeric(address), port));
            } else {
                NodeAddress named = server(i + 1, host, port);
                servers.add(new NodeAddress(named.node(), numeric(address), named.port()));
                hostNames.put(servers.getLast(), named.host());
            }
        }
        return new ConnectionString(
                servers.stream().distinct().toList(), hostNames, keywords, home);
    }

    private static List<String> list(Map<String, String> keywords, String keyword) {
        String value = keywords.get(keyword);
        return value == null ? List.of() : List.of(value.split(",", -1));
    }

    private static String entry(List<String> list, int index) {
        return list.isEmpty() ? "" : list.get(index).strip();
    }

    private static int port(String text) {
        if (text.isEmpty()) {
            return DEFAULT_PORT;
        }
        if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > 0xFFFF) {
            throw new IllegalArgumentException("invalid port; specify a number from 1 to 65535");
        }
        return Integer.parseInt(text);
    }

    private static String numeric(String address) {
        try {
            InetAddress parsed = InetAddress.ofLiteral(address);
            return address.contains(":") && !address.startsWith("[")
                    ? address
                    : parsed.getHostAddress();
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException(
                    "hostaddr must be a numeric IP address; use host for host names");
        }
    }

    private static NodeAddress server(int number, String host, int port) {
        if (host.isEmpty()) {
            return addressOf(UnixSockets.defaultDirectory(port), port);
        }
        if (UnixSockets.isDirectory(host)) {
            return addressOf(host, port);
        }
        if (host.startsWith("@")) {
            throw new IllegalArgumentException(
                    "sockets in the abstract namespace (@) are not supported; use a socket directory or localhost");
        }
        ServerAddress read;
        try {
            read = ServerAddress.parse(host);
        } catch (IllegalArgumentException e) {
            throw noHost(number);
        }
        if (!read.scheme().isEmpty() || read.login() != null || !read.rest().isEmpty()) {
            throw noHost(number);
        }
        return addressOf(read.host(), read.port() < 0 ? port : read.port());
    }

    private static IllegalArgumentException noHost(int number) {
        return new IllegalArgumentException(
                "host number %d is not a valid host name or address; use the form \"host=db1,db2 user=postgres\""
                        .formatted(number));
    }

    /**
     * Returns the address of a server. Its name is the host, followed by the port if that is not
     * the default, or the path of its Unix-domain socket.
     */
    public static NodeAddress addressOf(String host, int port) {
        if (UnixSockets.isDirectory(host)) {
            return new NodeAddress(UnixSockets.file(host, port).toString(), host, port);
        }
        return new NodeAddress(
                port == DEFAULT_PORT ? host : ServerAddress.endpoint(host, port), host, port);
    }

    /**
     * Returns the host name to use for a server in certificate checks and password file lookups.
     */
    public String hostName(NodeAddress server) {
        return servers.stream()
                .filter(named ->
                        named.host().equals(server.host()) && named.port() == server.port())
                .flatMap(named -> Optional.ofNullable(hostNames.get(named)).stream())
                .findFirst()
                .orElse(server.host());
    }

    /** Returns the value of a connection parameter, whichever source it came from. */
    public Optional<String> value(String keyword) {
        return Optional.ofNullable(keywords.get(keyword));
    }

    /**
     * Returns a copy with one parameter set. The parameter must not be one that selects the
     * servers.
     */
    public ConnectionString with(String keyword, String value) {
        Map<String, String> changed = new HashMap<>(keywords);
        changed.put(keyword, value);
        return new ConnectionString(servers, hostNames, changed, home);
    }

    /** Returns only the server names, because the other parameters may be secret. */
    @Override
    public String toString() {
        return servers.stream().map(NodeAddress::node).collect(Collectors.joining(","));
    }
}
