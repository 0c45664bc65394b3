package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.Engine;

/**
 * The engine that manages one site's nodes while that site is active. It is unaware of the other
 * site.
 */
public interface ActiveSiteEngine extends Engine {
    /**
     * Refuses pending switchover and failover requests with the given reason, because neither can
     * start at this site now.
     */
    void refuse(Topology topology, String why);
}
