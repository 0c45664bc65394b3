package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.Engine;

/** What leads the nodes of one site while that serves; it knows nothing of the other. */
public interface HomeEngine extends Engine {
    /** Nothing can begin: whoever asks for a switchover or a failover is told why. */
    void refuse(Topology topology, String why);
}
