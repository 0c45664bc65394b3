package io.pgbaton.pools.domain;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Where a sealed epoch wants the clients to go.
 *
 * @param epoch the epoch that says so
 * @param node the primary's name in the spec
 * @param host a host name or an address
 * @param check how to recognize the primary at that address; null if servers are not identified, or
 *     if the address is another pool's
 */
public record Target(
        Epoch epoch, String node, String host, int port, @Nullable PrimaryCheck check) {

    /** Creates a target without a check. */
    public Target(Epoch epoch, String node, String host, int port) {
        this(epoch, node, host, port, null);
    }

    Target checkedBy(PrimaryCheck condition) {
        return new Target(epoch, node, host, port, condition);
    }

    /** The primary, reached through a pool. */
    Target through(ClusterSpec.Pool pool) {
        return new Target(epoch, node, pool.host(), pool.port());
    }

    /** {@code host:port}. */
    public String endpoint() {
        return ServerAddress.endpoint(host, port);
    }
}
