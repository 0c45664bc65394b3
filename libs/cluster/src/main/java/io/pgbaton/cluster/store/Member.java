package io.pgbaton.cluster.store;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A running pgbaton process, as registered in etcd.
 *
 * @param id the configured instance name
 * @param address {@code host:port} of its HTTP interface, prefixed with {@code https://} for a
 *     health-monitor that uses HTTPS
 * @param identifiesServers true for a decider, and null for other processes. Without it, the
 *     services of version 0.7.0 ignore the identities of servers
 * @param publicKey the key with which a health-monitor's observations in Kafka are verified; null
 *     if it signs none, and for other processes
 */
public record Member(
        String id,
        String address,
        Instant since,
        @Nullable Boolean identifiesServers,
        @Nullable String publicKey) {

    /** Describes a process that signs nothing. */
    public Member(String id, String address, Instant since, @Nullable Boolean identifiesServers) {
        this(id, address, since, identifiesServers, null);
    }

    /** Describes a process other than a decider that signs nothing. */
    public Member(String id, String address, Instant since) {
        this(id, address, since, null);
    }
}
