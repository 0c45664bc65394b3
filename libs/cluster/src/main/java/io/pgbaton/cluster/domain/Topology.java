package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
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
 */
public record Topology(
        Epoch epoch,
        String primary,
        QuorumRule rule,
        @Nullable QuorumRule pending,
        int timeline,
        Instant since,
        String why) {

    /**
     * Returns the current quorum rule and the pending one, if any. A recovery must satisfy both.
     */
    public List<QuorumRule> rules() {
        return pending == null ? List.of(rule) : List.of(rule, pending);
    }

    /** Returns the voters of the current and the pending quorum rule. */
    public SortedSet<String> voters() {
        SortedSet<String> voters = new TreeSet<>();
        rules().forEach(each -> voters.addAll(each.voters()));
        return voters;
    }

    /** Returns a copy of this topology with the given pending quorum rule, or with none if null. */
    public Topology withPending(@Nullable QuorumRule next) {
        return new Topology(epoch, primary, rule, next, timeline, since, why);
    }

    /** Returns a copy of this topology with a new current quorum rule and no pending one. */
    public Topology withRule(QuorumRule next, String reason) {
        return new Topology(epoch, primary, next, null, timeline, since, reason);
    }
}
