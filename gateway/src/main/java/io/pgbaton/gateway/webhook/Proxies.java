package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.connect.http.BoundedHttp;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the proxy for a receiver from the same environment variables as curl, with the same rules
 * (curl's manual, "Environment"). If they specify none, Java's system properties apply.
 */
final class Proxies extends ProxySelector {

    /** The default port of a proxy, as in curl. */
    private static final int PORT = 1080;

    private final Map<String, String> environment;

    Proxies(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the Proxy-Authorization header for a request to this URI, or null if none is needed.
     */
    @Nullable String authorization(URI to) {
        return proxy(to)
                .map(ServerAddress::login)
                .map(BoundedHttp::authorizationFromUrl)
                .orElse(null);
    }

    @Override
    public List<Proxy> select(URI to) {
        Optional<ServerAddress> proxy = proxy(to);
        if (proxy.isEmpty()) {
            return excluded(to.getHost())
                    ? List.of(Proxy.NO_PROXY)
                    : ProxySelector.getDefault().select(to);
        }
        ServerAddress found = proxy.get();
        return List.of(
                new Proxy(
                        Proxy.Type.HTTP,
                        new InetSocketAddress(
                                found.host(), found.port() < 0 ? PORT : found.port())));
    }

    private Optional<ServerAddress> proxy(URI to) {
        // Like curl, ignore HTTP_PROXY: a web server sets that variable from a client's request
        // header.
        List<String> names =
                "https".equals(to.getScheme())
                        ? List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY")
                        : List.of("http_proxy", "all_proxy", "ALL_PROXY");
        return excluded(to.getHost())
                ? Optional.empty()
                : names.stream()
                        .filter(name -> !environment.getOrDefault(name, "").isBlank())
                        .findFirst()
                        .map(this::address);
    }

    private ServerAddress address(String name) {
        try {
            ServerAddress proxy = ServerAddress.parse(environment.getOrDefault(name, ""));
            if (proxy.scheme().isEmpty() || proxy.scheme().equals("http")) {
                return proxy;
            }
        } catch (IllegalArgumentException e) {
            // Discard the exception, because the proxy's address may contain a password.
        }
        throw new IllegalArgumentException(
                "%s in the gateway's environment is not of the form http://host:port; correct it"
                        .formatted(name));
    }

    private boolean excluded(String host) {
        String listed =
                Stream.of("no_proxy", "NO_PROXY")
                        .map(name -> environment.getOrDefault(name, ""))
                        .filter(list -> !list.isBlank())
                        .findFirst()
                        .orElse("");
        return listed.strip().equals("*")
                || Arrays.stream(listed.split("[,\\s]+"))
                        .filter(entry -> !entry.isEmpty())
                        .anyMatch(entry -> covers(entry, bare(host)));
    }

    private static boolean covers(String entry, String host) {
        if (host.contains(":") || host.matches("[0-9.]+")) {
            return inNetwork(bare(entry), InetAddress.ofLiteral(host));
        }
        String domain = entry.replaceAll("^\\.|\\.$", "").toLowerCase(Locale.ROOT);
        return ("." + host.toLowerCase(Locale.ROOT)).endsWith("." + domain);
    }

    /**
     * Returns whether the host equals the entry's IP address, or is in its network, such as
     * 10.0.0.0/8.
     */
    private static boolean inNetwork(String entry, InetAddress host) {
        String[] parts = entry.split("/", 2);
        try {
            byte[] address = host.getAddress();
            byte[] network = InetAddress.ofLiteral(parts[0]).getAddress();
            int bits = parts.length == 1 ? address.length * 8 : Integer.parseInt(parts[1]);
            return address.length == network.length
                    && new BigInteger(1, address)
                            .xor(new BigInteger(1, network))
                            .shiftRight(address.length * 8 - bits)
                            .equals(BigInteger.ZERO);
        } catch (IllegalArgumentException e) {
            // The entry is a host name, which never matches an IP address.
            return false;
        }
    }

    private static String bare(String host) {
        return host.replaceAll("[\\[\\]]", "");
    }

    @Override
    public void connectFailed(URI to, SocketAddress proxy, IOException failure) {
        // Nothing to do: the next message uses the same proxy.
    }
}
