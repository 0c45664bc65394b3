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
}
