package io.pgbaton.cluster.store;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A running pgbaton process, as registered in etcd.
 *
 * @param id the configured instance name
 * @param address {@code host:port} of its HTTP interface, prefixed with {@code https://} for a
 *     health-monitor that uses HTTPS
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
