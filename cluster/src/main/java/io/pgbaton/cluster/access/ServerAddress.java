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
 * Where a server listens, as people and other programs write it: {@code host}, {@code host:port} or
 * a URL. The names are those that hosts have: {@link URI} knows no host with a {@code _}, which
 * Docker Compose makes, and certificates are for names without the dot at the end.
 *
 * @param scheme in lower case; empty where none was written
 * @param login {@code user:password}, as the URL has it; null: none
 * @param host a name, or an address: IPv6 without brackets
 * @param port -1 where none was written
 * @param rest path and query; empty where none was written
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
    private static final int GREATEST_PORT = 65_535;

    /**
     * Reads it.
     *
     * @throws IllegalArgumentException when it is none; its message does not have the text, which
     *     may hold a password
     */
    public static ServerAddress parse(String text) {
        Matcher parts = ADDRESS.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("neither host:port nor a URL");
        }
        String port = group(parts, "port");
        int number = port.isEmpty() ? -1 : Integer.parseInt(port);
        if (number == 0 || number > GREATEST_PORT) {
            throw new IllegalArgumentException("no port from 1 to " + GREATEST_PORT);
        }
        return new ServerAddress(
                group(parts, "scheme").toLowerCase(Locale.ROOT),
                parts.group("login"),
                host(parts),
                number,
                group(parts, "rest"));
    }

    /**
     * Reads the address of a server that speaks HTTP, or TLS with {@code https}; the former where
     * no scheme is written.
     *
     * @throws IllegalArgumentException as {@link #parse} does, and for any other scheme
     */
    public static ServerAddress http(String text) {
        ServerAddress read = parse(text);
        return switch (read.scheme) {
            case "http", "https" -> read;
            case "" -> new ServerAddress("http", read.login, read.host, read.port, read.rest);
            default -> throw new IllegalArgumentException("neither http:// nor https://");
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
            throw new IllegalArgumentException("brackets belong around IPv6 only");
        }
        String ascii =
                IDN.toASCII(name.endsWith(".") ? name.substring(0, name.length() - 1) : name);
        if (!NAME.matcher(ascii).matches()) {
            throw new IllegalArgumentException("no host name");
        }
        return NUMERIC.matcher(ascii).matches()
                ? InetAddress.ofLiteral(ascii).getHostAddress()
                : ascii;
    }

    /** Another path on this server. */
    public ServerAddress at(String path) {
        return new ServerAddress(scheme, login, host, port, path);
    }

    /** Whether a host is an address, so that nothing has to be resolved. */
    public static boolean literal(String host) {
        return host.contains(":") || NUMERIC.matcher(host).matches();
    }

    /** A host and a port as they are written together. */
    public static String endpoint(String host, int port) {
        return bracketed(host) + ":" + port;
    }

    /**
     * For a client that takes a {@link URI}.
     *
     * @param reached the host, or its address where {@link URI} does not know such a name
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
        // Neither login nor path: both may be secret.
        return (scheme.isEmpty() ? "" : scheme + "://")
                + bracketed(host)
                + (port < 0 ? "" : ":" + port);
    }
}
