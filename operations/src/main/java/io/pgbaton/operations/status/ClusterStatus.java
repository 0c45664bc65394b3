package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailoverRequest;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.Outlook;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.StandingAlert;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.StandingVerdict;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything that {@code status} shows; also its JSON.
 *
 * @param quorum whether etcd answered; if not, what etcd knows is absent
 * @param degraded whether the rule in force asks for fewer acknowledgements than the spec
 * @param outlook what would come of it if one part more were lost; null while nobody can say
 * @param verdict what the decider holds of a primary that is not healthy
 * @param journal the open journal, if a recovery is running
 * @param switchover one that was asked for, and is not over
 * @param failover one that was ordered, and is not over
 * @param restart a rolling one that is not over
 * @param restoration an order that the cluster goes back in time, and is not over
 * @param majorUpgrade that the cluster goes to another major version, and is not done with it
 * @param site both sites, as the decider here saw them; null: the cluster has one
 * @param rejoins the old primaries that came back into this epoch
 * @param toReclone node to the epoch in which its log left the line, or may have (I13)
 * @param alerts what a person should know, and is not over
 * @param notes what could not be found out, and why
 */
public record ClusterStatus(
        String cluster,
        Instant at,
        boolean quorum,
        @Nullable Member decider,
        @Nullable Topology topology,
        boolean degraded,
        @Nullable Outlook outlook,
        @Nullable StandingVerdict verdict,
        @Nullable Suspicion suspicion,
        @Nullable Hold hold,
        @Nullable Journal journal,
        @Nullable Refusal refusal,
        @Nullable SwitchoverRequest switchover,
        @Nullable FailoverRequest failover,
        @Nullable RestartRequest restart,
        @Nullable Restoration restoration,
        @Nullable UpgradeLine majorUpgrade,
        @Nullable SiteReport site,
        List<Rejoin> rejoins,
        SortedMap<String, Epoch> toReclone,
        List<NodeLine> nodes,
        List<PoolLine> pools,
        List<VantageLine> vantages,
        List<StandingAlert> alerts,
        List<String> notes) {

    /**
     * What is to be said of it where etcd does not answer and no node takes writes; empty
     * otherwise.
     */
    public Optional<String> demoted() {
        boolean standbys = nodes.stream().anyMatch(node -> node.role().equals("standby"));
        boolean primary = nodes.stream().anyMatch(node -> node.role().contains("primary"));
        return !quorum && standbys && !primary
                ? Optional.of(
                        "No node takes writes: Patroni takes the role from its leader without etcd,"
                                + " unless its failsafe_mode is on.")
                : Optional.empty();
    }

    /**
     * A node, as the monitors see it together.
     *
     * @param role {@code primary} or {@code standby}, or a warning where a node is what it should
     *     not be
     * @param lagSeconds how much older the newest data are that a standby shows than the primary's
     * @param promised the epoch of its promise
     * @param upstream the node that it streams from
     * @param noReads why clients are not led there to read; null: they are
     */
    public record NodeLine(
            String node,
            String address,
            String role,
            String region,
            String state,
            @Nullable Integer timeline,
            @Nullable Long lagBytes,
            @Nullable Double lagSeconds,
            @Nullable Long promised,
            @Nullable String upstream,
            @Nullable String noReads) {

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
                    why);
        }
    }

    /**
     * A pool.
     *
     * @param target where it was brought to last, {@code host:port}
     * @param epoch the epoch that it was brought to
     */
    public record PoolLine(
            String pool,
            String type,
            @Nullable String target,
            @Nullable Long epoch,
            String state) {}

    /**
     * A major upgrade.
     *
     * @param from the major version that it began with
     * @param to the one that the cluster is to have
     * @param serves the one that takes the writes now
     * @param text how far it is, for people
     */
    public record UpgradeLine(int from, int to, int serves, MajorUpgrade.State state, String text) {

        static UpgradeLine of(MajorUpgrade order) {
            return new UpgradeLine(
                    order.from(), order.to(), order.serves(), order.state(), order.told());
        }
    }

    /** The monitors that are alive at a vantage; none is trouble. */
    public record VantageLine(String vantage, List<String> alive) {}
}
