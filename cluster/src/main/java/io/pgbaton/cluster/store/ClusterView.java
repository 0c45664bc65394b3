package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.FailoverRequest;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * All that the store has about one cluster, at one revision; each part absent until it is written.
 *
 * @param revision the store's revision that this view includes everything up to
 * @param spec the newest spec that reads without error, with each node at the address where it was
 *     last identified
 * @param servers the identified servers; null if servers are not identified
 * @param specError why the newest stored spec does not read, if so; the previous one stays in force
 */
public record ClusterView(
        String name,
        long revision,
        @Nullable ClusterSpec spec,
        @Nullable String specError,
        @Nullable Versioned<Member> decider,
        @Nullable Versioned<Topology> topology,
        @Nullable Versioned<Journal> journal,
        @Nullable Versioned<Suspicion> suspicion,
        @Nullable Versioned<Hold> hold,
        @Nullable Versioned<Refusal> refusal,
        @Nullable Versioned<SwitchoverRequest> switchover,
        @Nullable Versioned<FailoverRequest> failover,
        @Nullable Versioned<RestartRequest> restart,
        @Nullable Versioned<Restoration> restoration,
        @Nullable Versioned<MajorUpgrade> majorUpgrade,
        @Nullable Versioned<SiteTake> siteTake,
        @Nullable KnownServers servers) {

    /** Whether a recovery is running: its journal is in no terminal phase. */
    public boolean recovering() {
        return journal != null && !journal.value().phase().terminal();
    }

    /** Whether the primary is at the other site. */
    public boolean follows() {
        return spec != null && topology != null && spec.isFar(topology.value().primary());
    }

    /**
     * Whether there is no primary to rely on here: the role moves, is at the other site, or older
     * data are restored.
     */
    public boolean unsettled() {
        return recovering() || follows() || (restoration != null && !restoration.value().over());
    }
}
