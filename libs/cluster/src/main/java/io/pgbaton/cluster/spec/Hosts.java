package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.ServerAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates the hosts in a cluster file, and determines whether two addresses refer to the same
 * server.
 */
public final class Hosts {

    private static final Pattern IPV4 =
            Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");

    private Hosts() {}

    /**
     * Returns why a text that matches the host syntax is still not a valid host; empty if it is
     * valid.
     */
    static Optional<String> hostProblem(String host) {
        if (host.contains("..")) {
            return Optional.of("\"" + host + "\" has two dots in a row; correct the host name");
        }
        if (!ServerAddress.isIpLiteral(host)) {
            return Optional.empty();
        }
        boolean six = host.contains(":");
        InetAddress address = address(host);
        if (address == null
                || six != address instanceof Inet6Address
                || !six && !IPV4.matcher(host).matches()) {
            return Optional.of(
                    "\""
                            + host
                            + (six
                                    ? "\" is not an IPv6 address; correct it, or use a host name"
                                    : "\" is not an IPv4 address; use four numbers from 0 to 255,"
                                            + " without leading zeros"));
        }
        int first = address.getAddress()[0] & 0xFF;
        boolean nobodys =
                six
                        ? address.isAnyLocalAddress()
                                || address.isMulticastAddress()
                                || address.isLinkLocalAddress()
                        : first == 0 || first >= 224;
        return nobodys
                ? Optional.of(
                        host
                                + " is a wildcard, multicast, link-local or reserved address; use the server's own address")
                : Optional.empty();
    }

    /**
     * Returns why a text that matches the {@code host:port} syntax is still not a valid address;
     * empty if it is valid.
     */
    static Optional<String> endpointProblem(String endpoint) {
        try {
            return hostProblem(ServerAddress.parse(endpoint).host());
        } catch (IllegalArgumentException e) {
            return Optional.of("\"" + endpoint + "\" is not a valid address: " + e.getMessage());
        }
    }

    /**
     * Normalizes {@code host:port}, so that different spellings of the same address compare equal.
     */
    public static String normalizedEndpoint(String endpoint) {
        int colon = endpoint.lastIndexOf(':');
        return plain(endpoint.substring(0, colon)) + endpoint.substring(colon);
    }

    /** Returns whether a host is {@code localhost} or a loopback address. */
    public static boolean loopback(String host) {
        InetAddress address = address(plain(host));
        return address != null && address.isLoopbackAddress();
    }

    private static String plain(String host) {
        String lower = host.toLowerCase(Locale.ROOT).replaceAll("^\\[|\\.$|]$", "");
        InetAddress address = address(lower);
        return address != null
                ? address.getHostAddress()
                : lower.equals("localhost") ? "127.0.0.1" : lower;
    }

    /** Parses a numeric IP address; returns null for a host name or an invalid address. */
    private static @Nullable InetAddress address(String host) {
        try {
            return ServerAddress.isIpLiteral(host) ? InetAddress.ofLiteral(host) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
