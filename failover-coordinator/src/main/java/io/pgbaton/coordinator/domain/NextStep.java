package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The decider's next action: only the first step that applies is taken. The choice has no side
 * effects, so that the decider and its test model share the same order of steps.
 */
public sealed interface NextStep {

    /** Continues the open recovery, whichever decider began it (I10). */
    record Resume(Journal open) implements NextStep {}

    /** Abandons the open recovery and begins a new epoch. */
    record Abandon(Journal open, String why) implements NextStep {}

    /** Fails over from the failed primary, unless a veto applies. */
    record FailOver() implements NextStep {}

    /**
     * Keeps the primary, which is not declared failed: handles operators' requests, then routine
     * maintenance.
     */
    record Keep() implements NextStep {}

    /**
     * An open epoch that makes no progress for longer than this may be abandoned, if there is a
     * safe alternative.
     */
    Duration STALL_TIMEOUT = Duration.ofSeconds(5);

    /**
     * An open epoch whose candidate no standby follows may be rolled back to the old primary after
     * this time. A standby tries to connect every 5 s.
     */
    Duration UNFOLLOWED = Duration.ofSeconds(12);

    /**
     * The inputs that determine the next step.
     *
     * @param topology the current topology
     * @param epochs all recorded epochs
     * @param open the open journal, or null if no recovery is in progress
     * @param unanswered how long the journal's current phase has been retried without progress
     * @param promoting whether the candidate's promotion was found in progress in this phase
     * @param declaredFailed whether the topology's primary is declared failed; relevant only if no
     *     journal is open
     */
    record Seen(
            ClusterSpec spec,
            Topology topology,
            List<EpochRecord> epochs,
            @Nullable Journal open,
            Duration unanswered,
            boolean promoting,
            Evidence evidence,
            boolean declaredFailed) {

        public Seen {
            epochs = List.copyOf(epochs);
        }
    }

    /** Returns the decider's next step for these inputs. */
    static NextStep of(Seen seen) {
        Journal open = seen.open();
        if (open != null) {
            return abandonReason(seen, open)
                    .<NextStep>map(why -> new Abandon(open, why))
                    .orElseGet(() -> new Resume(open));
        }
        return seen.declaredFailed() ? new FailOver() : new Keep();
    }

    /**
     * Returns why the open epoch should be abandoned, or empty if it should continue. An epoch is
     * abandoned only if there is an alternative. Either the node that it needs is unreachable or
     * has made no progress for a long time, and a recovery could complete without that node; or the
     * epoch has made no progress for a long time, and the next epoch could do what this one cannot.
     */
    private static Optional<String> abandonReason(Seen seen, Journal open) {
        Topology topology = seen.topology();
        Journal.Candidate candidate = open.candidate();
        String needed = candidate == null ? open.oldPrimary() : candidate.node();
        if (candidate == null
                && (open.phase() != RecoveryPhase.READOPTING || acknowledgesAlone(topology))) {
            return Optional.empty();
        }
        if (candidate != null && isStillPromoting(seen, candidate)) {
            return Optional.empty();
        }
        boolean stuck = seen.unanswered().compareTo(STALL_TIMEOUT) > 0;
        if ((isGone(seen, needed) || stuck) && hasOtherWay(seen, needed)) {
            return Optional.of(
                    needed + " is unreachable or makes no progress; another node can be promoted");
        }
        Optional<String> option =
                stuck
                        ? NextEpochOption.of(
                                seen.spec(), topology, seen.epochs(), open, seen.evidence())
                        : Optional.empty();
        return option.isPresent() || seen.unanswered().compareTo(UNFOLLOWED) <= 0
                ? option
                : NextEpochOption.rollBackToOldPrimary(
                        seen.spec(), topology, seen.epochs(), open, seen.evidence());
    }

    /**
     * Returns whether a promotion is in progress and has time left. A promotion cannot be canceled,
     * so abandoning it would only create a branch. A candidate that is writable on the old timeline
     * was killed in mid-promotion [T10].
     */
    private static boolean isStillPromoting(Seen seen, Journal.Candidate candidate) {
        return seen.promoting()
                && seen.unanswered().compareTo(seen.spec().failover().promotionTimeout()) <= 0
                && !isGone(seen, candidate.node())
                && seen.evidence()
                        .state(candidate.node())
                        .filter(state ->
                                !state.inRecovery()
                                        && state.timeline() <= candidate.fork().timeline())
                        .isEmpty();
    }

    /**
     * Returns whether a quorum rule has n = 0. An unfenced old primary then needs no voter, and may
     * keep serving clients unobserved.
     */
    private static boolean acknowledgesAlone(Topology topology) {
        return !topology.rules().stream().allMatch(QuorumRule::synchronous);
    }

    /**
     * Returns whether the latest probes of a majority of vantages to this node were refused or got
     * no response.
     */
    private static boolean isGone(Seen seen, String node) {
        ClusterSpec.Failover failover = seen.spec().failover();
        long failing =
                seen.evidence().of(node).entrySet().stream()
                        .filter(e -> failover.vantages().contains(e.getKey()))
                        .filter(e -> e.getValue().fresh() && e.getValue().missedFor().isPositive())
                        .count();
        return failing >= failover.majority();
    }

    private static boolean hasOtherWay(Seen seen, String without) {
        Topology topology = seen.topology();
        List<QuorumRule> rules = Quorum.rules(topology, seen.epochs());
        // A candidate that may have acknowledged commits alone (n = 0) may have the only copy of
        // them.
        return !topology.ruleWasEdited()
                && rules.stream()
                        .allMatch(rule ->
                                rule.synchronous() || rule.epoch().compareTo(topology.epoch()) <= 0)
                && DryCheck.checkAutomatic(
                                seen.spec(), rules, seen.evidence(), without, topology.primary())
                        .isEmpty();
    }
}
