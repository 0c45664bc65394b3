package io.pgbaton.connect.node;

import io.pgbaton.connect.dns.HostResolver;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Maps a host name to its numeric addresses, as resolved on this host. The result is empty if the
 * name has no address or is not resolved in time.
 */
public final class Addresses implements Function<String, Set<String>> {

    /**
     * The lookup timeout. While a DNS server is down, each system lookup waits for many seconds.
     */
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    @Override
    public Set<String> apply(String host) {
        return resolveWithin(host, TIMEOUT).stream()
                .map(InetAddress::getHostAddress)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns a host's addresses in the resolver's order, or an empty list if it has none or is not
     * resolved within the given time.
     */
    public List<InetAddress> resolveWithin(String host, Duration time) {
        return HostResolver.shared().resolveWithin(host, time);
    }

    /** Returns whether two host names or addresses refer to the same host. */
    public boolean sameHost(String one, String other) {
        return one.equalsIgnoreCase(other) || !Collections.disjoint(apply(one), apply(other));
    }
}
