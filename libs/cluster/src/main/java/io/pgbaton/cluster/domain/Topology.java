package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authoritative state of a cluster in etcd: which node is the primary, and which standbys must
 * acknowledge its commits.
 *
 * @param epoch the latest sealed epoch
 * @param primary the node that accepts writes
 * @param rule the current quorum rule
 * @param pending the quorum rule that is being introduced, if any; a recovery must also satisfy it
 *     until the change is confirmed (I2)
 * @param timeline the primary's timeline
 * @param since when the epoch was sealed
 * @param why the reason for this topology
 * @param unconfirmed why the primary may have acknowledged commits without the voters; null if no
 *     such cause is known
 * @param notReady the nodes that failed their last readiness check as a standby; null if there are
 *     none
 */
public record Topology(
        Epoch epoch,
        String primary,
        QuorumRule rule,
        @Nullable QuorumRule pending,
        int timeline,
        Instant since,
        String why,
        @Nullable Unconfirmed unconfirmed,
        @Nullable SortedSet<String> notReady) {

    /** A setting of the primary that has bypassed its quorum rule. */
    public enum Unconfirmed {
        /** {@code synchronous_standby_names} had a value that pgbaton did not write. */
        RULE_EDITED,
        /**
         * {@code synchronous_commit} is or was {@code off} or {@code local} for the whole server.
         */
        SYNCHRONOUS_COMMIT
    }

    /** Creates a topology without unconfirmed commits, whose nodes are all ready. */
    public Topology(
            Epoch epoch,
            String primary,
            QuorumRule rule,
            @Nullable QuorumRule pending,
            int timeline,
            Instant since,
            String why) {
        this(epoch, primary, rule, pending, timeline, since, why, null, null);
    }

    /**
     * Returns the rules under which commits may have been acknowledged, all of which a recovery
     * must satisfy. Unconfirmed commits count as a rule with n = 0.
     */
    public List<QuorumRule> rules() {
        return unconfirmed == null
                ? appliedRules()
                : Stream.concat(appliedRules().stream(), Stream.of(effectiveRule())).toList();
    }

    /** Returns the current quorum rule and the pending one, if any. */
    public List<QuorumRule> appliedRules() {
        return pending == null ? List.of(rule) : List.of(rule, pending);
    }

    /** Returns the current quorum rule, with n = 0 while commits are unconfirmed. */
    public QuorumRule effectiveRule() {
        return unconfirmed == null
                ? rule
                : new QuorumRule(rule.epoch(), rule.primary(), rule.voters(), 0);
    }

    /** Returns whether commits may lack a standby although the user has not chosen that. */
    public boolean ruleWasEdited() {
        return unconfirmed == Unconfirmed.RULE_EDITED;
    }

    /**
     * Returns a copy of this topology with the given cause of unconfirmed commits, or with none if
     * null.
     */
    public Topology withUnconfirmed(@Nullable Unconfirmed cause) {
        return new Topology(epoch, primary, rule, pending, timeline, since, why, cause, notReady);
    }

    /** Returns the nodes that lose a tie when a new primary is chosen. */
    public Set<String> nodesNotReady() {
        return notReady == null ? Set.of() : notReady;
    }

    /** Returns a copy of this topology in which exactly the given nodes are not ready. */
    public Topology withNotReady(Set<String> nodes) {
        return new Topology(
                epoch,
                primary,
                rule,
                pending,
                timeline,
                since,
                why,
                unconfirmed,
                nodes.isEmpty() ? null : new TreeSet<>(nodes));
    }

    /** Returns the voters of the current and the pending quorum rule. */
    public SortedSet<String> voters() {
        SortedSet<String> voters = new TreeSet<>();
        rules().forEach(each -> voters.addAll(each.voters()));
        return voters;
    }

    /** Returns a copy of this topology with the given pending quorum rule, or with none if null. */
    public Topology withPending(@Nullable QuorumRule next) {
        return new Topology(
                epoch, primary, rule, next, timeline, since, why, unconfirmed, notReady);
    }

    /** Returns a copy of this topology with a new current quorum rule and no pending one. */
    public Topology withRule(QuorumRule next, String reason) {
        return new Topology(
                epoch, primary, next, null, timeline, since, reason, unconfirmed, notReady);
    }
}
