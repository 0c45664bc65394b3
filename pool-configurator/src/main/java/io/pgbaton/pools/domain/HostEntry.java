package io.pgbaton.pools.domain;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that the pools on this host use for one host name.
 *
 * @param addresses numeric; at least one
 * @param identified whether this host has resolved the name to the address at which the node's
 *     server was identified
 */
public record HostEntry(String name, List<String> addresses, boolean identified) {

    public HostEntry {
        addresses = List.copyOf(addresses);
    }

    /**
     * Returns the next entry for a name; empty if no address is known. A changed DNS record takes
     * effect once the server at the new address is identified. Where the name resolves differently
     * here than for the coordinator, this host's answer is used.
     *
     * @param peer the address at which the node's server was identified; null if there is none
     * @param resolved this host's latest answer for the name
     * @param answered whether that answer came from DNS just now, and not from a fallback
     */
    public static Optional<HostEntry> next(
            String name,
            @Nullable HostEntry previous,
            @Nullable String peer,
            List<String> resolved,
            boolean answered) {
        if (peer != null
                && previous != null
                && previous.identified()
                && previous.addresses().contains(peer)) {
            return Optional.of(previous);
        }
        if (peer != null
                && resolved.contains(peer)
                && (answered || previous == null || previous.identified())) {
            return Optional.of(new HostEntry(name, List.of(peer), answered));
        }
        if (resolved.isEmpty() || (!answered && previous != null)) {
            return Optional.ofNullable(previous);
        }
        return Optional.of(new HostEntry(name, resolved.stream().sorted().toList(), false));
    }
}
