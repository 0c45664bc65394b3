package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * What the store declares, as far as a pool is concerned.
 *
 * @param target null until a topology is sealed whose primary the spec knows
 * @param pauseReason what speaks for a pause; null: nothing
 * @param timeline of the target's node since it was sealed; 0 while there is no target
 */
public record PoolDeclaration(
        @Nullable Target target, @Nullable PauseReason pauseReason, int timeline) {

    /** Nothing is known. */
    public static final PoolDeclaration NONE = new PoolDeclaration(null, null, 0);

    /**
     * Reads the declared state.
     *
     * <p>A suspicion counts only for the epoch in force, because its lease may outlive the primary
     * it was about.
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
        if (journal != null && journal.moves(topology)) {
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
    public PoolDeclaration checkedBy(PrimaryCheck check) {
        return new PoolDeclaration(
                target == null ? null : target.checkedBy(check), pauseReason, timeline);
    }

    /** This declaration for a pool that leads to another pool in the place of a node. */
    public PoolDeclaration through(ClusterSpec.Pool behind) {
        return new PoolDeclaration(
                target == null ? null : target.through(behind), pauseReason, timeline);
    }

    /**
     * This declaration for a pool whose clients must wait for the pool behind it. While that one
     * has never been seen to lead anywhere this one is left as it is.
     *
     * @param led the epoch that the pool behind was led to
     */
    public PoolDeclaration behind(Epoch led) {
        if (led.equals(Epoch.NONE)) {
            return NONE;
        }
        return pauseReason != null || target == null || target.epoch().compareTo(led) <= 0
                ? this
                : new PoolDeclaration(target, new PauseReason.Following(target.epoch()), timeline);
    }
}
