package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans the next quorum rule for a cluster with a running primary. Each step makes the rule either
 * weaker or stronger, never both (I2). Has no side effects. The first step that applies is taken:
 *
 * <ol start="0">
 *   <li>Continue a pending change, or roll it back if it cannot be confirmed and the current rule
 *       can.
 *   <li>Weaker: make every promotable standby that streams a voter.
 *   <li>Weaker: require no more acknowledgements than the cluster file specifies; with {@code
 *       whenShort: degrade}, no more than there are voters left.
 *   <li>Stronger: drop the voters that are gone or that the cluster file excludes, provided that
 *       enough others stream.
 *   <li>Stronger: require as many acknowledgements as the cluster file specifies and the voters can
 *       give.
 * </ol>
 *
 * <p>With {@code whenShort: block}, the number of acknowledgements never drops below the specified
 * one, and writes wait. With {@code degrade}, it can drop to zero.
 *
 * <p>A delayed standby is a voter only if there are fewer other standbys than the cluster file
 * requires, because a recovery would have to wait until it has replayed all its WAL.
 */
public final class RulePlan {

    private final ClusterSpec spec;
    private final QuorumRule rule;
    private final Set<String> streaming;
    private final Set<String> leftOut;
    private final SortedSet<String> kept;

    private RulePlan(
            ClusterSpec spec,
            QuorumRule rule,
            Set<String> streaming,
            Set<String> gone,
            Set<String> delayed) {
        this.spec = spec;
        this.rule = rule;
        this.streaming = streaming;
        SortedSet<String> prompt = new TreeSet<>(rule.voters());
        prompt.addAll(streaming);
        prompt.removeIf(v -> !mayBeVoter(v) || gone.contains(v) || delayed.contains(v));
        int asked = Math.max(1, spec.durability().synchronousStandbys());
        this.leftOut = prompt.size() >= asked ? delayed : Set.of();
        this.kept = filtered(rule.voters(), v -> wanted(v) && !gone.contains(v));
    }

    /**
     * Returns the quorum rule to change to next.
     *
     * @param streaming the nodes that stream from the primary; non-voters only if they use this
     *     epoch's slot
     * @param gone the voters that have not streamed for longer than {@code durability.shrinkAfter}
     * @param delayed the standbys that deliberately apply WAL with a delay
     * @return the next rule, or empty if the current one needs no change
     */
    public static Optional<QuorumRule> next(
            ClusterSpec spec,
            Topology topology,
            Set<String> streaming,
            Set<String> gone,
            Set<String> delayed) {
        QuorumRule rule = topology.rule();
        QuorumRule pending = topology.pending();
        if (pending != null) {
            boolean takenBack =
                    !pending.acknowledgedBy(streaming) && rule.acknowledgedBy(streaming);
            return Optional.of(takenBack ? rule : pending);
        }
        QuorumRule next = new RulePlan(spec, rule, streaming, gone, delayed).step();
        return next.equals(rule) ? Optional.empty() : Optional.of(next);
    }

    private QuorumRule step() {
        SortedSet<String> grown = new TreeSet<>(rule.voters());
        streaming.stream().filter(this::wanted).forEach(grown::add);
        if (!grown.equals(rule.voters())) {
            return with(grown, rule.n());
        }
        int asked = Math.min(spec.durability().synchronousStandbys(), rule.voters().size());
        boolean degrades = spec.durability().whenShort() == ClusterSpec.WhenShort.DEGRADE;
        int most = degrades ? Math.min(asked, kept.size()) : asked;
        if (rule.n() > most) {
            return with(rule.voters(), most);
        }
        if (mayShrinkTo(kept)) {
            return with(kept, rule.n());
        }
        int able = Math.min(asked, filtered(kept, streaming::contains).size());
        return rule.n() < able ? with(rule.voters(), able) : rule;
    }

    /**
     * Returns whether these voters are fewer than the current ones, and enough of them stream to
     * confirm the smaller rule.
     */
    private boolean mayShrinkTo(SortedSet<String> voters) {
        return voters.size() < rule.voters().size()
                && filtered(voters, streaming::contains).size() >= Math.max(1, rule.n());
    }

    private boolean wanted(String node) {
        return mayBeVoter(node) && !leftOut.contains(node);
    }

    /** Returns whether the cluster file allows a node to be a voter. */
    private boolean mayBeVoter(String node) {
        return !node.equals(rule.primary())
                && spec.node(node).filter(ClusterSpec.Node::promotable).isPresent();
    }

    private QuorumRule with(SortedSet<String> voters, int n) {
        return new QuorumRule(rule.epoch(), rule.primary(), voters, n);
    }

    private static SortedSet<String> filtered(Collection<String> nodes, Predicate<String> kept) {
        SortedSet<String> filtered = new TreeSet<>(nodes);
        filtered.removeIf(kept.negate());
        return filtered;
    }

    /**
     * Describes a change of the quorum rule for operators: the new rule, the added and dropped
     * voters, and any change of n.
     */
    public static String describeChange(QuorumRule before, QuorumRule after) {
        Set<String> added = filtered(after.voters(), v -> !before.voters().contains(v));
        Set<String> dropped = filtered(before.voters(), v -> !after.voters().contains(v));
        StringBuilder text = new StringBuilder("quorum rule changed to ");
        text.append(after.synchronous() ? after.standbyNames() : "n = 0 of " + after.voters());
        if (!added.isEmpty()) {
            text.append(": added ").append(String.join(", ", added));
        }
        if (!dropped.isEmpty()) {
            text.append(": dropped ").append(String.join(", ", dropped));
        }
        if (before.n() != after.n()) {
            text.append(": n from ").append(before.n()).append(" to ").append(after.n());
        }
        return text.toString();
    }
}
