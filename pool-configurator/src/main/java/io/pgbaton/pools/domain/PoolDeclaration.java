package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The state that etcd declares for a pool.
 *
 * @param target the primary to route to; null until a topology is sealed whose primary is in the
 *     cluster file
 * @param pauseReason the reason to pause clients, or null if there is none
 * @param timeline the timeline on which the target node was sealed, or 0 while there is no target
 */
public record PoolDeclaration(
        @Nullable Target target, @Nullable PauseReason pauseReason, int timeline) {

    /** The declaration that applies while nothing is known, which leaves the pool unchanged. */
    public static final PoolDeclaration NONE = new PoolDeclaration(null, null, 0);

    /**
     * Derives a pool's declared state from the cluster's records in etcd.
     *
     * <p>A suspicion counts only for the current epoch, because its lease may outlive the primary
     * that it refers to.
     *
     * @param suspicionId the create revision of the suspicion's key
     */
    public static PoolDeclaration of(
            ClusterSpec spec,
            @Nullable Topology topology,
            @Nullable Journal journal,
            @Nullable Suspicion suspicion,
            long suspicionId) {
        if (topology == null) {
            return NONE;
        }
        Target target =
                spec.node(topology.primary())
                        .map(n -> new Target(topology.epoch(), n.name(), n.host(), n.port()))
                        .orElse(null);
        if (journal != null && journal.blocksClients(topology)) {
            boolean planned = journal.kind() == Journal.Kind.SWITCHOVER;
            return new PoolDeclaration(
                    target,
                    new PauseReason.Recovering(journal.epoch(), planned),
                    topology.timeline());
        }
        if (suspicion != null
                && suspicion.epoch().equals(topology.epoch())
                && suspicion.primary().equals(topology.primary())) {
            return new PoolDeclaration(
                    target,
                    new PauseReason.Suspected(suspicionId, suspicion.epoch(), suspicion.since()),
                    topology.timeline());
        }
        return new PoolDeclaration(target, null, topology.timeline());
    }

    /** Returns this declaration with the condition that identifies its primary. */
    public PoolDeclaration withIdentityCheck(PrimaryCheck check) {
        return new PoolDeclaration(
                target == null ? null : target.checkedBy(check), pauseReason, timeline);
    }

    /**
     * Returns this declaration for a pool that routes through another pool instead of directly to a
     * node.
     */
    public PoolDeclaration through(ClusterSpec.Pool behind) {
        return new PoolDeclaration(
                target == null ? null : target.through(behind), pauseReason, timeline);
    }

    /**
     * Returns this declaration for a pool whose clients must wait until the pool behind it has been
     * rerouted. If that pool has never been routed successfully, the result leaves this pool
     * unchanged.
     *
     * @param routedEpoch the epoch that has been applied to the pool behind
     */
    public PoolDeclaration waitingFor(Epoch routedEpoch) {
        if (routedEpoch.equals(Epoch.NONE)) {
            return NONE;
        }
        return pauseReason != null || target == null || target.epoch().compareTo(routedEpoch) <= 0
                ? this
                : new PoolDeclaration(target, new PauseReason.Following(target.epoch()), timeline);
    }
}
