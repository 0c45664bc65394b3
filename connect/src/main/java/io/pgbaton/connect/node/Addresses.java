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
 * A host's numeric addresses, as the resolver of this host has them; empty when it has none, or
 * does not say so soon.
 */
public final class Addresses implements Function<String, Set<String>> {

    /** While a name server is away the system asks it for many seconds, each time. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    @Override
    public Set<String> apply(String host) {
        return within(host, PATIENCE).stream()
                .map(InetAddress::getHostAddress)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A host's addresses in the resolver's order; empty when it has none, or says none in time. */
    public List<InetAddress> within(String host, Duration time) {
        return HostResolver.shared().within(host, time);
    }

    /** Whether two names, or addresses, are of the same host. */
    public boolean meet(String one, String other) {
        return one.equalsIgnoreCase(other) || !Collections.disjoint(apply(one), apply(other));
    }
}
