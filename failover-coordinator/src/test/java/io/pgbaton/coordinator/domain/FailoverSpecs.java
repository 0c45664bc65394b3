package io.pgbaton.coordinator.domain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Json;

/**
 * Copies a {@link ClusterSpec} with a different {@code failover.mode} and {@code failover.region}.
 */
final class FailoverSpecs {

    private FailoverSpecs() {}

    static ClusterSpec with(ClusterSpec spec, ClusterSpec.Mode mode, ClusterSpec.Region region) {
        ObjectNode failover = Json.mapper().valueToTree(spec.failover());
        failover.put("mode", mode.name()).put("region", region.name());
        return new ClusterSpec(
                spec.name(),
                spec.engine(),
                spec.nodes(),
                spec.credentials(),
                spec.durability(),
                Json.read(failover.toString(), ClusterSpec.Failover.class),
                spec.fence(),
                spec.restart(),
                spec.rejoin(),
                spec.pools());
    }
}
