package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Step 5 of a recovery: chooses the new primary and its quorum rule. Has no side effects.
 *
 * <p>The furthest WAL position among the revoked voters (R) decides (I5). Readiness, limits, region
 * and priority only break ties: a preferred node is never promoted if it is behind another one.
 */
public final class CandidateChoice {

    private CandidateChoice() {}

    /** The result of choosing a candidate. */
    public sealed interface Outcome {
        /** A successful choice: the candidate, with its epoch and quorum rule. */
        record Chosen(Journal.Candidate candidate) implements Outcome {}

        /** A refusal to promote any node, with the reason for each node. */
        record Refused(Veto veto, Map<String, String> nodes) implements Outcome {}
    }

    /**
     * Chooses the candidate among the revoked standbys, or refuses.
     *
     * @param rules every quorum rule that must be satisfied ({@link Quorum#rules})
     * @param currentN the number of acknowledgements that the sealed rule requires
     * @param revoked the standbys that were revoked in this epoch, voters or not
     * @param mandate who requested the promotion, and which missing voters the request waives
     * @param branches excludes voters on the branch of an abandoned candidate
     * @param notReady the nodes that lose a tie
     */
    public static Outcome choose(
            ClusterSpec spec,
            Epoch epoch,
            String oldPrimary,
            Collection<QuorumRule> rules,
            int currentN,
            Collection<Revoked> revoked,
            Mandate mandate,
            Branches.Check branches,
            Set<String> notReady) {
        return choose(
                spec,
                epoch,
                oldPrimary,
                rules,
                currentN,
                revoked,
                mandate,
                branches,
                notReady,
                Veto.BEST_NOT_PROMOTABLE);
    }

    /**
     * Chooses the candidate, and refuses with the given veto if the requested node cannot be
     * promoted.
     *
     * @param passedOver the veto to use if another node could be promoted but the requested one
     *     cannot
     */
    static Outcome choose(
            ClusterSpec spec,
            Epoch epoch,
            String oldPrimary,
            Collection<QuorumRule> rules,
            int currentN,
            Collection<Revoked> revoked,
            Mandate mandate,
            Branches.Check branches,
            Set<String> notReady,
            Veto passedOver) {
        SortedMap<String, Revoked> all = comparedStandbys(rules, revoked, mandate);
        SortedMap<String, Revoked> voters = ofOneSystem(rules, all, mandate);
        SortedMap<String, String> against = new TreeMap<>();
        for (Revoked r : all.values()) {
            if (!voters.containsKey(r.node())) {
                against.put(r.node(), Objection.OTHER_SYSTEM.text(r.systemIdentifier()));
            }
        }
        if (!mandate.hasEnoughRevoked(rules, voters.keySet())) {
            missing(rules, voters.keySet()).forEach(against::putIfAbsent);
            return new Outcome.Refused(Veto.TOO_FEW_REVOKED, against);
        }
        Branches.Result excluded = branches.of(voters.values());
        against.putAll(excluded.objections());
        if (excluded.undecided()) {
            return new Outcome.Refused(Veto.BEST_NOT_PROMOTABLE, against);
        }
        voters.keySet().removeAll(excluded.objections().keySet());
        List<Revoked> legal = new ArrayList<>();
        for (Revoked r : voters.values()) {
            Eligibility.fromClusterFile(spec, oldPrimary, mandate, r.node())
                    .checkFinalPosition(r, voters.values(), mandate)
                    .objection()
                    .ifPresentOrElse(o -> against.put(r.node(), o), () -> legal.add(r));
        }
        Optional<Revoked> best =
                legal.stream()
                        .min(
                                Comparator.comparing((Revoked r) -> notReady.contains(r.node()))
                                        .thenComparing(r ->
                                                voters.values().stream()
                                                        .anyMatch(r::hasHigherLimitThan))
                                        .thenComparing(
                                                Revoked::node, preference(spec, oldPrimary)));
        if (best.isEmpty()) {
            return new Outcome.Refused(Veto.BEST_NOT_PROMOTABLE, against);
        }
        String wanted = mandate.to();
        if (wanted == null) {
            return chosen(spec, epoch, currentN, rules, voters.keySet(), best.get());
        }
        return legal.stream()
                .filter(r -> r.node().equals(wanted))
                .findFirst()
                .map(r -> chosen(spec, epoch, currentN, rules, voters.keySet(), r))
                .orElseGet(() -> {
                    missing(rules, voters.keySet()).forEach(against::putIfAbsent);
                    String why = against.getOrDefault(wanted, Objection.NO_VOTER.text());
                    return new Outcome.Refused(passedOver, Map.of(wanted, why));
                });
    }

    /**
     * Returns the standbys to compare. Normally these are the revoked voters. If an operator has
     * waived missing voters, all revoked standbys are compared, because a non-voter may have more
     * WAL than the remaining voters.
     */
    private static SortedMap<String, Revoked> comparedStandbys(
            Collection<QuorumRule> rules, Collection<Revoked> revoked, Mandate mandate) {
        SortedMap<String, Revoked> voters = new TreeMap<>();
        for (Revoked r : revoked) {
            if (!mandate.waivesNoVoters() || votes(rules, r.node())) {
                voters.put(r.node(), r);
            }
        }
        return voters;
    }

    private static boolean votes(Collection<QuorumRule> rules, String node) {
        return rules.stream().anyMatch(rule -> rule.voters().contains(node));
    }

    /**
     * Returns all voters if they have the same system identifier. Otherwise returns the voters of
     * the one database system that satisfies I3, or none if no system does or if voters are waived.
     * I3 requires a majority of each quorum rule, so at most one system can qualify.
     */
    private static SortedMap<String, Revoked> ofOneSystem(
            Collection<QuorumRule> rules, SortedMap<String, Revoked> voters, Mandate mandate) {
        if (voters.values().stream().map(Revoked::systemIdentifier).distinct().count() <= 1) {
            return voters;
        }
        if (!mandate.waivesNoVoters()) {
            return new TreeMap<>();
        }
        for (Revoked one : voters.values()) {
            SortedMap<String, Revoked> same = new TreeMap<>(voters);
            same.values().removeIf(r -> !r.systemIdentifier().equals(one.systemIdentifier()));
            if (Quorum.hasEnoughRevoked(rules, same.keySet())) {
                return same;
            }
        }
        return new TreeMap<>();
    }

    private static SortedMap<String, String> missing(
            Collection<QuorumRule> rules, Set<String> revoked) {
        SortedMap<String, String> nodes = new TreeMap<>();
        for (QuorumRule rule : rules) {
            for (String voter : rule.voters()) {
                if (!revoked.contains(voter)) {
                    nodes.put(voter, Objection.NOT_REVOKED.text(rule));
                }
            }
        }
        return nodes;
    }

    /**
     * Returns the order of preference among nodes with equal WAL positions: the old primary's
     * region first, then priority, then name.
     */
    public static Comparator<String> preference(ClusterSpec spec, String oldPrimary) {
        String homeRegion = spec.node(oldPrimary).map(ClusterSpec.Node::region).orElse("");
        return Comparator.<String, Boolean>comparing(
                        node -> !spec.nodeOrThrow(node).region().equals(homeRegion))
                .thenComparing(node -> -spec.nodeOrThrow(node).priority())
                .thenComparing(Comparator.naturalOrder());
    }

    private static Outcome chosen(
            ClusterSpec spec,
            Epoch epoch,
            int currentN,
            Collection<QuorumRule> rules,
            Set<String> revoked,
            Revoked best) {
        SortedSet<String> voters = new TreeSet<>(revoked);
        voters.remove(best.node());
        // A non-voter that is not promotable never becomes a voter, even in a forced failover.
        voters.removeIf(node -> !votes(rules, node) && !spec.nodeOrThrow(node).promotable());
        boolean alone = voters.isEmpty();
        if (alone) {
            spec.nodes().stream()
                    .filter(ClusterSpec.Node::promotable)
                    .map(ClusterSpec.Node::name)
                    .forEach(voters::add);
            voters.remove(best.node());
        }
        int n = acknowledgements(spec, currentN, alone, voters.size());
        Fork fork =
                new Fork(
                        best.position().history().timeline(),
                        best.position().end(),
                        best.replayed());
        return new Outcome.Chosen(
                new Journal.Candidate(
                        best.node(), new QuorumRule(epoch, best.node(), voters, n), fork));
    }

    /**
     * Returns how many acknowledgements the new quorum rule requires: at least one, unless {@code
     * whenShort: degrade} lets the new primary commit without a standby.
     *
     * @param alone whether no other revoked standby can follow the new primary
     */
    static int acknowledgements(ClusterSpec spec, int currentN, boolean alone, int voters) {
        ClusterSpec.Durability durability = spec.durability();
        boolean none = alone || durability.synchronousStandbys() == 0;
        return none && durability.whenShort() == ClusterSpec.WhenShort.DEGRADE
                ? 0
                : Math.max(1, Math.min(currentN, voters));
    }
}
