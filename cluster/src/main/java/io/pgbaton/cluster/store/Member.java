package io.pgbaton.cluster.store;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A live process of pgbaton.
 *
 * @param id its configured instance name
 * @param address {@code host:port} of its HTTP interface, with {@code https://} before it where a
 *     monitor speaks that
 * @param identifiesServers true for a decider that maintains the identities of servers; null for
 *     earlier releases and for other processes
 */
public record Member(
        String id, String address, Instant since, @Nullable Boolean identifiesServers) {

    /** Describes a process other than a decider. */
    public Member(String id, String address, Instant since) {
        this(id, address, since, null);
    }
}
