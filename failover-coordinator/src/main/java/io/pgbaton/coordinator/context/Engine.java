package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decider's logic for one kind of cluster (plain streaming replication or Patroni), under one
 * version of the cluster file. Not thread-safe.
 */
public interface Engine extends AutoCloseable {

    ClusterSpec spec();

    /** Publishes the sealed topology, which may have been published before. */
    void publishTopology(Topology topology);

    /** Adopts a newly declared cluster, which has no topology yet. */
    void adopt();

    /**
     * Runs one round of the decider, continuing from the cluster's current state.
     *
     * @param open the journal of the failover or switchover in progress, begun by this decider or a
     *     previous one; null if there is none
     */
    void runRound(Topology topology, @Nullable Journal open);

    /**
     * Returns the logins for which a session to each node is kept open, ready for the next
     * recovery.
     */
    List<Login> warmLogins();

    /**
     * Returns whether the last round found the cluster healthy, so that the next round may wait for
     * new observations.
     */
    boolean wasHealthy();

    @Override
    void close();
}
