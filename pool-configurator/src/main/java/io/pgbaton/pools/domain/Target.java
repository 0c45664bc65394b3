package io.pgbaton.pools.domain;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The server to which a pool must route its clients in a sealed epoch.
 *
 * @param epoch the sealed epoch
 * @param node the primary's name in the cluster file
 * @param host a host name or an IP address
 * @param check the condition that identifies the primary at that address; null if servers are not
 *     identified, or if the address is another pool's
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

    /** Returns the same primary, reached through the given pool. */
    Target through(ClusterSpec.Pool pool) {
        return new Target(epoch, node, pool.host(), pool.port());
    }

    /** Returns the target's address as {@code host:port}. */
    public String endpoint() {
        return ServerAddress.endpoint(host, port);
    }
}
