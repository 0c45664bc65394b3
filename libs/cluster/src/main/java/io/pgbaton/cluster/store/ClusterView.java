package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one cluster in etcd at one revision. Each part is null until its key has been
 * written.
 *
 * @param revision the etcd revision up to which this view includes all changes
 * @param spec the latest cluster file that parses without error, with each node at the address
 *     where it was last identified
 * @param servers the identified servers; null if servers are not identified
 * @param specError why the latest stored cluster file cannot be parsed, in which case the previous
 *     one stays in effect; null otherwise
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
        @Nullable Versioned<ForcedFailoverRequest> failover,
        @Nullable Versioned<RestartRequest> restart,
        @Nullable Versioned<Restoration> restoration,
        @Nullable Versioned<MajorUpgrade> majorUpgrade,
        @Nullable Versioned<SiteActivationRequest> siteTake,
        @Nullable KnownServers servers) {

    /** Returns whether a recovery is running, that is, the journal is not in a terminal phase. */
    public boolean recovering() {
        return journal != null && !journal.value().phase().terminal();
    }

    /** Returns whether an operator's request is waiting or running. */
    public boolean hasOpenRequest() {
        return Stream.<@Nullable Versioned<? extends OperatorRequest>>of(
                        switchover, failover, restart, restoration, majorUpgrade, siteTake)
                .anyMatch(request -> request != null && !request.value().hasEnded());
    }

    /** Returns whether the primary is at the other site. */
    public boolean hasRemotePrimary() {
        return spec != null && topology != null && spec.isRemote(topology.value().primary());
    }

    /**
     * Returns whether this site has no stable primary: a failover or switchover is running, the
     * primary is at the other site, or an in-place restore is running.
     */
    public boolean lacksStablePrimary() {
        return hasRemotePrimary() || isChangingPrimary();
    }

    /** Returns whether a failover, switchover or in-place restore is running. */
    public boolean isChangingPrimary() {
        return recovering() || (restoration != null && !restoration.value().hasEnded());
    }
}
