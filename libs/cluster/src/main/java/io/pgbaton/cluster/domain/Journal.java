package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The record in etcd of the failover or switchover in progress. It contains everything that a
 * successor decider needs to continue or abandon the recovery.
 *
 * @param epoch the epoch that the recovery is to seal
 * @param token the token of the decider that last wrote the journal
 * @param kind failover or switchover
 * @param phase the current phase
 * @param oldPrimary the primary of the last sealed epoch
 * @param reason why the old primary was declared failed, or who requested the switchover
 * @param candidate the node to promote, with its quorum rule and fork; null until it is chosen
 * @param restoreCommands the original {@code restore_command} of each revoked node
 * @param began when the recovery started, by the first decider's wall clock
 * @param steps the completed steps with their times, in order
 */
public record Journal(
        Epoch epoch,
        long token,
        Kind kind,
        RecoveryPhase phase,
        String oldPrimary,
        String reason,
        @Nullable Candidate candidate,
        Map<String, String> restoreCommands,
        Instant began,
        List<Step> steps) {

    /** The name of the step whose detail explains why a switchover was aborted. */
    public static final String GIVEN_UP = "given-up";

    /**
     * The name of the step that marks a forced failover. Its detail names the operator who
     * requested it.
     */
    public static final String FORCED_STEP = "ordered";

    /**
     * The name of the step that marks an epoch as abandoned before any standby was repointed to its
     * candidate.
     */
    public static final String UNFOLLOWED = "unfollowed";

    /**
     * The name of the step in a site switchover from which on the other site may have the baton,
     * which allows it to become active.
     */
    public static final String GIVING = "giving";

    /**
     * The name of the step after which this site stays active, because the other site can no longer
     * take the baton.
     */
    public static final String KEPT = "kept";

    /**
     * The name of the step in which the standby site has paused its pools and waits for the baton.
     */
    public static final String AWAITING = "awaiting";

    /** The name of the step from which on the standby site promotes one of its nodes. */
    public static final String TAKING = "taking";

    /**
     * The name of the step that marks an epoch whose old primary may have acknowledged commits
     * under an edited quorum rule.
     */
    public static final String UNCONFIRMED = "unconfirmed";

    /** The reason for changing the primary: a failover or a planned switchover. */
    public enum Kind {
        FAILOVER,
        SWITCHOVER
    }

    /** The node chosen for promotion. An epoch never has more than one (I10). */
    public record Candidate(String node, QuorumRule rule, Fork fork) {}

    /**
     * A completed step of the recovery.
     *
     * @param at when the step ended, by the decider's wall clock
     * @param tookMillis the duration of the step, by the decider's monotonic clock
     */
    public record Step(String name, Instant at, double tookMillis, @Nullable String detail) {}

    public Journal {
        restoreCommands = Map.copyOf(restoreCommands);
        steps = List.copyOf(steps);
    }

    /**
     * Creates the journal of a new recovery. A switchover starts by preparing its nodes, and a
     * failover by revoking the voters.
     */
    public static Journal begin(
            Epoch epoch, long token, Kind kind, String oldPrimary, String reason, Instant now) {
        return new Journal(
                epoch,
                token,
                kind,
                kind == Kind.SWITCHOVER ? RecoveryPhase.PREPARING : RecoveryPhase.REVOKING,
                oldPrimary,
                reason,
                null,
                Map.of(),
                now,
                List.of());
    }

    /**
     * Returns whether the primary is being changed, so that clients must wait. They need not wait
     * while a switchover is only preparing its nodes. They may continue as soon as the epoch is
     * sealed, even if the journal has not been seen closed yet.
     */
    public boolean blocksClients(Topology sealed) {
        return !phase.terminal()
                && phase != RecoveryPhase.PREPARING
                && epoch.compareTo(sealed.epoch()) > 0;
    }

    /**
     * Returns a copy of this journal in the given phase.
     *
     * @throws IllegalStateException if the transition is not allowed, or the phase requires a
     *     candidate and none is chosen
     */
    public Journal withPhase(RecoveryPhase next) {
        check(next);
        if (next.hasCandidate() && candidate == null) {
            throw new IllegalStateException(
                    "epoch " + epoch + ": " + next + " requires a candidate");
        }
        return copy(token, next, candidate, restoreCommands, steps);
    }

    /** Returns a copy of this journal in phase {@code PROMOTING}, with the chosen candidate. */
    public Journal withCandidate(Candidate chosen, Map<String, String> restore) {
        if (candidate != null) {
            throw new IllegalStateException("epoch " + epoch + " already has a candidate");
        }
        check(RecoveryPhase.PROMOTING);
        return copy(token, RecoveryPhase.PROMOTING, chosen, restore, steps);
    }

    private void check(RecoveryPhase next) {
        if (!phase.next().contains(next)) {
            throw new IllegalStateException(
                    "epoch " + epoch + ": " + next + " cannot follow " + phase);
        }
    }

    /**
     * Returns a copy of this journal that belongs to the successor decider with the given token.
     */
    public Journal takenOverBy(long successor) {
        return copy(successor, phase, candidate, restoreCommands, steps);
    }

    /** Returns a copy of this journal with one more completed step. */
    public Journal withStep(Step step) {
        List<Step> all = new ArrayList<>(steps);
        all.add(step);
        return copy(token, phase, candidate, restoreCommands, all);
    }

    /**
     * Returns a copy of this journal with new values for all fields that can change during a
     * recovery.
     */
    private Journal copy(
            long decider,
            RecoveryPhase reached,
            @Nullable Candidate chosen,
            Map<String, String> restore,
            List<Step> ended) {
        return new Journal(
                epoch, decider, kind, reached, oldPrimary, reason, chosen, restore, began, ended);
    }

    /** Returns a copy of this journal that is abandoned, so that no later decider continues it. */
    public Journal abandoned(Instant now) {
        Journal reported =
                phase == RecoveryPhase.PROMOTING
                        ? withStep(
                                new Step(
                                        UNFOLLOWED,
                                        now,
                                        0,
                                        "no standby was repointed to the candidate"))
                        : this;
        return reported.withPhase(RecoveryPhase.ABANDONED);
    }

    /**
     * Returns a copy of this journal marked as abandoned, from any phase, for the epoch's record.
     * This is used when the recovery will never finish, because the other site has become active or
     * a higher epoch starts.
     */
    public Journal abandonedFromAnyPhase() {
        return copy(token, RecoveryPhase.ABANDONED, candidate, restoreCommands, steps);
    }

    /**
     * Returns whether the epoch was abandoned before {@link RecoveryPhase#SEALING}. In that case no
     * standby was repointed to its candidate, and none ever will be.
     */
    public boolean abandonedBeforeRepoint() {
        return phase == RecoveryPhase.ABANDONED && has(UNFOLLOWED);
    }

    /**
     * Returns whether an operator forced this recovery, possibly overriding voters that could not
     * be revoked.
     */
    public boolean forced() {
        return has(FORCED_STEP);
    }

    /** Returns whether the old primary may have the only copy of commits under an edited rule. */
    public boolean leftCommitsBehind() {
        return has(UNCONFIRMED);
    }

    /**
     * Returns whether the other site may become active, in which case no node of this site may be
     * allowed to accept writes.
     */
    public boolean handingOverSite() {
        return has(GIVING) && !has(KEPT);
    }

    /** Returns whether this journal only waits for the baton from the other site. */
    public boolean awaitingBaton() {
        return has(AWAITING) && !has(TAKING);
    }

    private boolean has(String name) {
        return steps.stream().anyMatch(step -> step.name().equals(name));
    }

    /**
     * Returns why the switchover was aborted, from the latest {@link #GIVEN_UP} step that gives a
     * reason.
     */
    public Optional<String> abortReason() {
        return steps.stream()
                .filter(step -> step.name().equals(GIVEN_UP))
                .map(Step::detail)
                .filter(Objects::nonNull)
                .reduce((first, last) -> last);
    }

    /**
     * Returns the nodes whose WAL may contain this epoch's promotion if the epoch is abandoned now
     * (I13). That is the candidate once its promotion may have been sent, and every node once
     * standbys may replicate from the candidate.
     *
     * @param nodes all nodes of the cluster
     */
    public SortedSet<String> nodesThatMayHavePromotion(Collection<String> nodes) {
        SortedSet<String> promoted = new TreeSet<>();
        if (candidate == null) {
            return promoted;
        }
        switch (phase) {
            case PROMOTING -> promoted.add(candidate.node());
            case SEALING -> {
                promoted.addAll(nodes);
                promoted.add(candidate.node());
            }
            case PREPARING, REVOKING, READOPTING, DONE, ABANDONED -> {}
        }
        return promoted;
    }

    /**
     * Returns the quorum rule under which this epoch's marker must be acknowledged; empty in phases
     * that write no marker.
     *
     * @param sealed the current quorum rule, which a re-adopted primary keeps
     */
    public Optional<QuorumRule> markerRule(QuorumRule sealed) {
        return switch (phase) {
            case SEALING -> Optional.ofNullable(candidate).map(Candidate::rule);
            case READOPTING -> Optional.of(sealed);
            case PREPARING, REVOKING, PROMOTING, DONE, ABANDONED -> Optional.empty();
        };
    }

    /** Returns the promise that this journal's decider writes on every node. */
    public Promise promise() {
        return new Promise(epoch, token);
    }
}
