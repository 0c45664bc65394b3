package io.pgbaton.cluster.store;

import java.util.Set;

/**
 * The registration of a pool-configurator in etcd.
 *
 * @param id the configured instance name
 * @param pools the names of the pools that it manages; empty for all
 */
public record Configurator(String id, Set<String> pools) {

    /** Returns whether this pool-configurator manages the named pool. */
    public boolean manages(String pool) {
        return pools.isEmpty() || pools.contains(pool);
    }

    /**
     * Returns the start of the IDs in the keys of the configurators that are limited to one
     * cluster. Only that cluster's pods may write such keys.
     */
    public static String idPrefix(String cluster) {
        return "@" + cluster + "/";
    }

    /** Returns whether the configurator with this ID in its key may manage pools of the cluster. */
    public static boolean mayServe(String id, String cluster) {
        return !id.startsWith("@") || id.startsWith(idPrefix(cluster));
    }
}
