package io.pgbaton.cluster.domain;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node needs to know in order to start while etcd is unavailable (docs/design/failover.md,
 * "Starting without etcd"). The decider stores the same value on every node, so a copy of a data
 * directory may inherit it.
 *
 * @param epoch the sealed epoch
 * @param system the cluster's system identifier
 * @param nodes every declared node, by name
 * @param obstacle why no node may start without etcd, as one clause; null if nodes may
 */
public record LocalTopology(
        Epoch epoch,
        String primary,
        String system,
        Map<String, Address> nodes,
        @Nullable String obstacle) {

    /** The name of the setting in {@code postgresql.auto.conf} that holds this record as JSON. */
    public static final String SETTING = "pgbaton.topology";

    /**
     * The address at which a node's server was identified (I16).
     *
     * @param socket its {@link ServerInstance#socket}; empty if no server is identified
     * @param conninfo the connection string with which the primary logs in to it; contains no
     *     password
     */
    public record Address(String socket, String conninfo) {}

    public LocalTopology {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    /** Returns a copy with which no node starts without etcd. */
    public LocalTopology withObstacle(String why) {
        return new LocalTopology(epoch, primary, system, nodes, why);
    }
}
