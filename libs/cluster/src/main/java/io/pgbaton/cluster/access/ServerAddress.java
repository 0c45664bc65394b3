package io.pgbaton.cluster.access;

import java.net.IDN;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server address given as {@code host}, {@code host:port} or a URL. Unlike {@link URI}, this
 * class accepts host names with a {@code _}, which Docker Compose generates. It removes a trailing
 * dot from a name, because certificates are issued for names without it.
 *
 * @param scheme the URL scheme in lower case; empty if none was given
 * @param login {@code user:password} as written in the URL; null if none was given
 * @param host a host name or IP address; IPv6 without brackets
 * @param port the port; -1 if none was given
 * @param rest the path and query; empty if none was given
 */
public record ServerAddress(
        String scheme, @Nullable String login, String host, int port, String rest) {

    private static final Pattern ADDRESS =
            Pattern.compile(
                    "((?<scheme>[A-Za-z][A-Za-z0-9+.-]*)://)?"
                            + "((?<login>[^@/?#]*)@)?"
                            + "(\\[(?<inner>[^]]+)]|(?<bare>[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,9})"
                            + "|(?<name>[^:/?#@\\[\\]]+))"
                            + "(:(?<port>[0-9]{1,5}))?"
                            + "(?<rest>[/?#].*)?");

    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*(\\.[A-Za-z0-9_][A-Za-z0-9_-]*){0,126}");
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");
    private static final int MAX_PORT = 65_535;

    /**
     * Parses a server address.
     *
     * @throws IllegalArgumentException if the text is not a valid address; the message omits the
     *     text, which may contain a password
     */
    public static ServerAddress parse(String text) {
        Matcher parts = ADDRESS.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected host:port or a URL");
        }
        String port = group(parts, "port");
        int number = port.isEmpty() ? -1 : Integer.parseInt(port);
        if (number == 0 || number > MAX_PORT) {
            throw new IllegalArgumentException("the port must be from 1 to " + MAX_PORT);
        }
        return new ServerAddress(
                group(parts, "scheme").toLowerCase(Locale.ROOT),
                parts.group("login"),
                host(parts),
                number,
                group(parts, "rest"));
    }

    /**
     * Parses the address of an HTTP or HTTPS server. The scheme defaults to {@code http}.
     *
     * @throws IllegalArgumentException as {@link #parse} does, and for any other scheme
     */
    public static ServerAddress parseHttp(String text) {
        ServerAddress read = parse(text);
        return switch (read.scheme) {
            case "http", "https" -> read;
            case "" -> new ServerAddress("http", read.login, read.host, read.port, read.rest);
            default ->
                    throw new IllegalArgumentException(
                            "the URL must begin with http:// or https://");
        };
    }

    private static String group(Matcher parts, String name) {
        String found = parts.group(name);
        return found == null ? "" : found;
    }

    private static String host(Matcher parts) {
        String name = parts.group("name");
        if (name == null) {
            String address = group(parts, "inner") + group(parts, "bare");
            if (InetAddress.ofLiteral(address) instanceof Inet6Address) {
                return address;
            }
            throw new IllegalArgumentException("brackets are allowed only around an IPv6 address");
        }
        String ascii =
                IDN.toASCII(name.endsWith(".") ? name.substring(0, name.length() - 1) : name);
        if (!NAME.matcher(ascii).matches()) {
            throw new IllegalArgumentException("invalid host name");
        }
        return NUMERIC.matcher(ascii).matches()
                ? InetAddress.ofLiteral(ascii).getHostAddress()
                : ascii;
    }

    /** Returns the address of another path on the same server. */
    public ServerAddress withPath(String path) {
        return new ServerAddress(scheme, login, host, port, path);
    }

    /** Returns whether a host is written as a numeric IP address, which needs no DNS lookup. */
    public static boolean isIpLiteral(String host) {
        return host.contains(":") || NUMERIC.matcher(host).matches();
    }

    /** Formats a host and a port as {@code host:port}, with brackets around an IPv6 address. */
    public static String endpoint(String host, int port) {
        return bracketed(host) + ":" + port;
    }

    /**
     * Converts this address to a {@link URI}, for clients that require one.
     *
     * @param reached the host name, or its IP address if {@link URI} does not accept the name
     */
    public URI uri(String reached) {
        String port = this.port < 0 ? "" : ":" + this.port;
        return URI.create(scheme + "://" + bracketed(reached) + port + rest);
    }

    private static String bracketed(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    @Override
    public String toString() {
        // Omit the login and the path, because both may be secret.
        return (scheme.isEmpty() ? "" : scheme + "://")
                + bracketed(host)
                + (port < 0 ? "" : ":" + port);
    }
}
