package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster as shown by {@code pgbaton status}. Also the command's JSON output.
 *
 * @param quorum whether etcd responded; if not, all values that come from etcd are absent
 * @param degraded whether the current quorum rule requires fewer acknowledgements than the spec
 * @param outlook what would happen if one more component failed; null while that is unknown
 * @param verdict the decider's verdict on a primary that is not healthy
 * @param journal the open journal, if a recovery is running
 * @param switchover the pending or running switchover
 * @param failover the pending or running forced failover
 * @param restart the pending or running rolling restart
 * @param restoration the in-place restore that is in progress
 * @param majorUpgrade the major version upgrade that is in progress
 * @param site the state of both sites, as seen by this site's decider; null if the cluster has one
 *     site
 * @param parameters how the nodes compare with {@code spec.parameters}; null if none are declared
 * @param rejoins the old primaries that have rejoined in this epoch
 * @param toReclone the epoch in which a node's WAL diverged or may have diverged, by node name
 *     (I13)
 * @param slots the primary's logical replication slots, from PostgreSQL 17 on
 * @param alerts the firing alerts
 * @param notes what could not be determined, and why
 */
public record ClusterStatus(
        String cluster,
        Instant at,
        boolean quorum,
        @Nullable Member decider,
        @Nullable Topology topology,
        boolean degraded,
        @Nullable FailureForecast outlook,
        @Nullable CurrentVerdict verdict,
        @Nullable Suspicion suspicion,
        @Nullable Hold hold,
        @Nullable Journal journal,
        @Nullable Refusal refusal,
        @Nullable SwitchoverRequest switchover,
        @Nullable ForcedFailoverRequest failover,
        @Nullable RestartRequest restart,
        @Nullable Restoration restoration,
        @Nullable UpgradeLine majorUpgrade,
        @Nullable SiteReport site,
        @Nullable ParameterReport parameters,
        List<Rejoin> rejoins,
        SortedMap<String, Epoch> toReclone,
        List<NodeLine> nodes,
        List<SlotLine> slots,
        List<PoolLine> pools,
        List<VantageLine> vantages,
        List<FiringAlert> alerts,
        List<String> notes) {

    /**
     * Returns an explanation if etcd is unavailable and only standbys are seen, as happens when
     * Patroni demotes its leader.
     */
    public Optional<String> demotionExplanation() {
        boolean standbys = nodes.stream().anyMatch(node -> node.role() == NodeRole.STANDBY);
        boolean primary =
                nodes.stream()
                        .anyMatch(node ->
                                node.role().isPrimary() || node.role() == NodeRole.OLD_PRIMARY);
        return !quorum && standbys && !primary
                ? Optional.of(
                        "No node accepts writes: Patroni demotes its leader when etcd is unavailable,"
                                + " unless its failsafe_mode is on.")
                : Optional.empty();
    }

    /**
     * A node's state, combined from all health-monitors.
     *
     * @param lagSeconds how much older a standby's newest visible data is than the primary's
     * @param promised the epoch of its promise
     * @param upstream the node that it streams from
     * @param noReads why reads are not routed to the node; null if they are
     * @param replayBytes the WAL that a standby has received, but not yet replayed
     */
    public record NodeLine(
            String node,
            String address,
            NodeRole role,
            String region,
            NodeCondition state,
            @Nullable Integer timeline,
            @Nullable Long lagBytes,
            @Nullable Double lagSeconds,
            @Nullable Long promised,
            @Nullable String upstream,
            @Nullable String noReads,
            @Nullable Long replayBytes) {

        /** Returns a copy whose state also names the work that {@code node prepare} is doing. */
        NodeLine withProgress(RejoinProgress progress) {
            return new NodeLine(
                    node,
                    address,
                    role,
                    region,
                    new NodeCondition(state.kind(), state.details() + ", " + progress.describe()),
                    timeline,
                    lagBytes,
                    lagSeconds,
                    promised,
                    upstream,
                    noReads,
                    replayBytes);
        }

        NodeLine withoutReads(@Nullable String why) {
            return new NodeLine(
                    node,
                    address,
                    role,
                    region,
                    state,
                    timeline,
                    lagBytes,
                    lagSeconds,
                    promised,
                    upstream,
                    why,
                    replayBytes);
        }
    }

    /**
     * A logical replication slot of the primary.
     *
     * @param reason why the slot is not synchronized; null if it is
     */
    public record SlotLine(String slot, State state, @Nullable String reason) {

        /** Whether the slot's consumer would survive a change of primary. */
        public enum State {
            SYNCHRONIZED,
            NOT_SYNCHRONIZED
        }
    }

    /**
     * A connection pool's state.
     *
     * @param target the {@code host:port} to which it was last routed
     * @param epoch the epoch that was last applied to it
     */
    public record PoolLine(
            String pool,
            String type,
            @Nullable String target,
            @Nullable Long epoch,
            PoolCondition state) {}

    /**
     * The state of a major version upgrade.
     *
     * @param from the old major version
     * @param to the new major version
     * @param serves the version that is currently active
     * @param text a description of the progress
     */
    public record UpgradeLine(int from, int to, int serves, MajorUpgrade.State state, String text) {

        static UpgradeLine of(MajorUpgrade upgrade) {
            return new UpgradeLine(
                    upgrade.from(),
                    upgrade.to(),
                    upgrade.activeVersion(),
                    upgrade.state(),
                    upgrade.describe());
        }
    }

    /**
     * The health-monitors that are running at a vantage. An empty list indicates a problem.
     *
     * @param kafkaFallback whether one of them signs its observations, so that they also count when
     *     they come from Kafka; null if that is unknown
     */
    public record VantageLine(
            String vantage, List<String> alive, @Nullable Boolean kafkaFallback) {}
}
