package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import io.pgbaton.operations.readiness.Readiness;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the reasons why a node may not become the primary, and reports the first {@link
 * Objection}. Not thread-safe.
 *
 * <p>An evaluation starts from the node's declaration and then adds checks against two kinds of
 * evidence. {@link #requireSeenAsStandby} and the methods after it use the monitors' observations
 * from before any revocation. {@link #checkFinalPosition} uses the final WAL position after the
 * revocation, which is the only basis for an actual promotion.
 */
public final class Eligibility {

    private final String node;
    private final Map<Objection, String> objections = new EnumMap<>(Objection.class);

    private Eligibility(String node) {
        this.node = node;
    }

    /**
     * Starts an evaluation that ignores the node's declaration, to check only whether its WAL
     * position could be read.
     */
    static Eligibility ignoringDeclaration(String node) {
        return new Eligibility(node);
    }

    /**
     * Starts an evaluation from the node's declaration in the cluster file.
     *
     * @param oldPrimary the node whose region {@code failover.region} refers to
     * @param mandate who requested the promotion; {@code failover.region} restricts only automatic
     *     failovers
     */
    static Eligibility fromClusterFile(
            ClusterSpec spec, String oldPrimary, Mandate mandate, String node) {
        Eligibility eligibility = new Eligibility(node);
        Optional<ClusterSpec.Node> found = spec.node(node);
        if (found.isEmpty()) {
            return eligibility.require(false, Objection.NOT_DECLARED);
        }
        String homeRegion = spec.node(oldPrimary).map(ClusterSpec.Node::region).orElse("");
        String region = found.get().region();
        boolean anywhere =
                mandate.requestedByOperator()
                        || spec.failover().region() != ClusterSpec.Region.SAME;
        return eligibility
                .require(found.get().promotable(), Objection.NOT_PROMOTABLE)
                .require(
                        anywhere || region.equals(homeRegion),
                        Objection.ABROAD,
                        region,
                        homeRegion);
    }

    /**
     * Starts an evaluation from Patroni's keys, because Patroni declares its members itself.
     *
     * @param runs whether the node is currently a member
     * @param candidate whether the node's tags allow it to become the leader
     * @param synchronous the standbys that may have to acknowledge a commit; empty if none has to
     */
    public static Eligibility fromPatroniMember(
            String node, boolean runs, boolean candidate, Set<String> synchronous) {
        return new Eligibility(node)
                .require(runs, Objection.NO_MEMBER)
                .require(candidate, Objection.NO_FAILOVER)
                .require(
                        synchronous.isEmpty() || synchronous.contains(node),
                        Objection.NOT_SYNCHRONOUS);
    }

    /** Requires that the node is not the primary that is being replaced. */
    public Eligibility requireNotPrimary(String primary) {
        return require(!node.equals(primary), Objection.PRIMARY);
    }

    /**
     * Requires that the node is not the candidate of the open epoch, which is being abandoned for a
     * new one.
     *
     * @param chosen that epoch's candidate, or null if it has none
     */
    Eligibility requireNotAbandoned(@Nullable String chosen) {
        return require(!node.equals(chosen), Objection.GIVEN_UP);
    }

    /**
     * Requires that the node is a voter, because only a voter's WAL proves which commits were
     * acknowledged.
     */
    Eligibility requireVoter(Collection<QuorumRule> rules) {
        return require(
                rules.stream().anyMatch(rule -> rule.voters().contains(node)), Objection.NO_VOTER);
    }

    /** Requires that the node has recently answered a probe as a standby. */
    public Eligibility requireSeenAsStandby(Evidence evidence) {
        Optional<NodeState> state = evidence.state(node);
        return require(state.isPresent(), Objection.UNREACHABLE)
                .require(state.isEmpty() || state.get().inRecovery(), Objection.NOT_STANDBY);
    }

    /**
     * Requires that no other node has a further WAL position (I5).
     *
     * @param logs the WAL positions to compare, including this node's
     */
    Eligibility requireFurthest(SortedMap<String, WalPosition> logs) {
        WalPosition own = Objects.requireNonNull(logs.get(node));
        Map.Entry<String, WalPosition> best =
                logs.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        return require(
                own.compareTo(best.getValue()) >= 0,
                Objection.BEHIND,
                best.getKey(),
                describeBehind(own, best.getValue()));
    }

    /** Describes for operators how a WAL position is behind the furthest one. */
    private static String describeBehind(WalPosition own, WalPosition best) {
        if (!own.marker().epoch().equals(best.marker().epoch())) {
            return "epoch " + own.marker().epoch() + " < " + best.marker().epoch();
        }
        return own.history().timeline() == best.history().timeline()
                ? own.end() + " < " + best.end()
                : "timeline " + own.history().timeline() + " < " + best.history().timeline();
    }

    /**
     * Returns a running node's WAL position as the monitors see it. The position has no marker,
     * because the monitors do not read markers.
     */
    static WalPosition position(NodeState state) {
        return new WalPosition(
                new Marker(Epoch.NONE, "", Lsn.ZERO),
                new TimelineHistory(state.timeline(), List.of()),
                LastAnswer.endOf(state).orElse(Lsn.ZERO));
    }

    /**
     * Requires that the node could take over immediately from the running primary, with all of its
     * data.
     */
    Eligibility requireCaughtUp(ClusterSpec spec, Topology topology, Evidence evidence) {
        Optional<NodeState> seen = evidence.state(node);
        if (seen.isEmpty()) {
            return this;
        }
        NodeState state = seen.get();
        boolean older =
                evidence.state(topology.primary())
                        .filter(primary ->
                                major(primary.serverVersion()) > major(state.serverVersion()))
                        .isPresent();
        return require(
                        StreamingStandbys.follows(spec, topology, node, state),
                        Objection.NOT_STREAMING)
                .requireLowLag(evidence, topology.primary())
                .require(!state.replayPaused(), Objection.REPLAY_PAUSED)
                .requireShortReplay(evidence)
                .require(!older, Objection.OLDER);
    }

    /**
     * Requires that the node could replay the WAL that it has received while clients are paused.
     */
    Eligibility requireShortReplay(Evidence evidence) {
        long bytes = evidence.state(node).map(Eligibility::backlog).orElse(0L);
        boolean slow =
                evidence.backlog(node)
                        .filter(backlog ->
                                backlog.advancesForLongerThan(FailoverDelay.SHORT_REPLAY))
                        .isPresent();
        return require(bytes <= Lag.MAX_BYTES && !slow, Objection.REPLAY_LAGGING, bytes);
    }

    /**
     * Requires that the primary reports the node as streaming, with a flush lag within the limit.
     */
    public Eligibility requireLowLag(Evidence evidence, String primary) {
        Optional<Long> behind = evidence.lag(primary, node);
        return require(behind.isPresent(), Objection.NO_WALSENDER)
                .require(behind.orElse(0L) <= Lag.MAX_BYTES, Objection.LAGGING, behind.orElse(0L));
    }

    /** Requires that the readiness checks found nothing that bars the node from promotion. */
    Eligibility requireReady(Readiness readiness) {
        readiness
                .promotionBlockers(node)
                .ifPresent(why -> require(false, Objection.NOT_READY, why));
        return this;
    }

    /**
     * Requires that another voter could acknowledge the node's commits. A new primary without one
     * cannot serve clients until the old primary has been re-cloned from it [H5]. That is
     * acceptable in a failover, but not in a switchover, which can wait. A two-node cluster has no
     * alternative, so it is exempt, provided that it has {@code rejoin.reclone: automatic}.
     */
    Eligibility requireAnotherVoter(ClusterSpec spec, Collection<QuorumRule> rules) {
        boolean served =
                spec.durability().whenShort() == ClusterSpec.WhenShort.DEGRADE
                        || rules.stream()
                                .flatMap(rule -> rule.voters().stream())
                                .anyMatch(voter -> !voter.equals(node));
        boolean two = spec.nodes().stream().filter(ClusterSpec.Node::promotable).count() <= 2;
        return require(served || two, Objection.ONLY_VOTER)
                .require(
                        served || spec.rejoin().reclone() == ClusterSpec.Reclone.AUTOMATIC,
                        Objection.ONLY_STANDBY);
    }

    /**
     * Adds the checks that use the node's final WAL position after its revocation.
     *
     * @param all the revoked standbys that are compared
     */
    Eligibility checkFinalPosition(Revoked own, Collection<Revoked> all, Mandate mandate) {
        SortedMap<String, WalPosition> logs = new TreeMap<>();
        all.forEach(other -> logs.put(other.node(), other.position()));
        int newest = all.stream().mapToInt(Revoked::serverVersion).max().orElseThrow();
        return requireFurthest(logs)
                .require(!own.delayed(), Objection.DELAYED)
                .require(
                        mandate.waivesNoVoters() || !own.position().unmarkedPromotion(),
                        Objection.UNSEALED_PROMOTION)
                .require(major(own.serverVersion()) >= major(newest), Objection.OLDER);
    }

    /**
     * Returns the first objection as a clause for operators, or empty if the node passed all checks
     * so far.
     */
    public Optional<String> objection() {
        return objections.values().stream().findFirst();
    }

    private Eligibility require(boolean eligible, Objection objection, Object... details) {
        if (!eligible) {
            objections.put(objection, objection.text(details));
        }
        return this;
    }

    private static int major(int serverVersion) {
        return serverVersion / 10000;
    }

    /** Returns the number of WAL bytes that a standby has received but not replayed. */
    static long backlog(NodeState state) {
        return Objects.requireNonNullElse(Lag.backlog(state), 0L);
    }
}
