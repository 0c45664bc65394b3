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
 * The running recovery, as it stands in the store: enough for a successor to go on or to abandon
 * it.
 *
 * @param epoch the epoch it is to seal
 * @param token the decider that wrote it last
 * @param kind failover or switchover
 * @param phase how far it is
 * @param oldPrimary the primary of the last sealed epoch
 * @param reason what convicted the old primary, or who asked for the switchover
 * @param candidate once chosen: who is to be primary, under which rule, from which fork
 * @param restoreCommands the {@code restore_command} of each revoked node, as it was before
 * @param began when it began, by the first decider's wall clock
 * @param steps the steps that ended, with times, in order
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

    /** The step whose detail says why a switchover was given up. */
    public static final String GIVEN_UP = "given-up";

    /** The step whose detail says by whose order the epoch goes on. */
    public static final String ORDERED = "ordered";

    /** The step of an epoch that was given up before anybody was sent to its candidate. */
    public static final String UNFOLLOWED = "unfollowed";

    /** The step from which the other site may have the word to serve. */
    public static final String GIVING = "giving";

    /** The step after which the other site cannot take that word any more. */
    public static final String KEPT = "kept";

    /** The step of a site that has paused its pools, and waits for the word to serve. */
    public static final String AWAITING = "awaiting";

    /** The step from which that site promotes. */
    public static final String TAKING = "taking";

    /** Why the write role moves. */
    public enum Kind {
        FAILOVER,
        SWITCHOVER
    }

    /** The chosen one: an epoch never has two (I10). */
    public record Candidate(String node, DurabilityRule rule, Fork fork) {}

    /**
     * A step that ended.
     *
     * @param at when it ended, by the decider's wall clock
     * @param tookMillis by its monotonic clock
     */
    public record Step(String name, Instant at, double tookMillis, @Nullable String detail) {}

    public Journal {
        restoreCommands = Map.copyOf(restoreCommands);
        steps = List.copyOf(steps);
    }

    /** A new recovery of this epoch; a switchover prepares its nodes first. */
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
     * Whether the write role is on its way, and clients wait. The transaction that seals an epoch
     * lets them in, whether its journal was closed by then or not; a switchover that prepares its
     * nodes does not need them to wait yet.
     */
    public boolean moves(Topology sealed) {
        return !phase.terminal()
                && phase != RecoveryPhase.PREPARING
                && epoch.compareTo(sealed.epoch()) > 0;
    }

    /**
     * This journal in its next phase.
     *
     * @throws IllegalStateException when the phase may not follow, or needs a candidate
     */
    public Journal in(RecoveryPhase next) {
        check(next);
        if (next.hasCandidate() && candidate == null) {
            throw new IllegalStateException(
                    "epoch " + epoch + ": " + next + " without a candidate");
        }
        return copy(token, next, candidate, restoreCommands, steps);
    }

    /** This journal with its candidate, who is to be promoted now. */
    public Journal choosing(Candidate chosen, Map<String, String> restore) {
        if (candidate != null) {
            throw new IllegalStateException("epoch " + epoch + " has a candidate already");
        }
        check(RecoveryPhase.PROMOTING);
        return copy(token, RecoveryPhase.PROMOTING, chosen, restore, steps);
    }

    private void check(RecoveryPhase next) {
        if (!phase.next().contains(next)) {
            throw new IllegalStateException("epoch " + epoch + ": " + next + " after " + phase);
        }
    }

    /** This journal in the hands of another decider, which has this token. */
    public Journal takenOverBy(long successor) {
        return copy(successor, phase, candidate, restoreCommands, steps);
    }

    /** This journal, with one more step that has ended. */
    public Journal with(Step step) {
        List<Step> all = new ArrayList<>(steps);
        all.add(step);
        return copy(token, phase, candidate, restoreCommands, all);
    }

    /** This recovery, with all that can change in its course. */
    private Journal copy(
            long decider,
            RecoveryPhase reached,
            @Nullable Candidate chosen,
            Map<String, String> restore,
            List<Step> ended) {
        return new Journal(
                epoch, decider, kind, reached, oldPrimary, reason, chosen, restore, began, ended);
    }

    /** This journal, given up: no later decider goes on with it. */
    public Journal abandoned(Instant now) {
        Journal told =
                phase == RecoveryPhase.PROMOTING
                        ? with(new Step(UNFOLLOWED, now, 0, "nobody was sent to the candidate"))
                        : this;
        return told.in(RecoveryPhase.ABANDONED);
    }

    /**
     * This journal as its epoch's record keeps it, where it has no end because the other site has
     * the writes, or an epoch above it begins.
     */
    public Journal left() {
        return copy(token, RecoveryPhase.ABANDONED, candidate, restoreCommands, steps);
    }

    /**
     * Whether it was given up before {@link RecoveryPhase#SEALING}: nobody was sent to its
     * candidate then, or ever will be.
     */
    public boolean unfollowed() {
        return phase == RecoveryPhase.ABANDONED && has(UNFOLLOWED);
    }

    /** Whether somebody ordered it, who may have stood for voters that proved nothing. */
    public boolean ordered() {
        return has(ORDERED);
    }

    /** Whether the other site may take the writes: nobody here may get them. */
    public boolean gives() {
        return has(GIVING) && !has(KEPT);
    }

    /** Whether nothing is done in it but to wait for the other site's word. */
    public boolean awaits() {
        return has(AWAITING) && !has(TAKING);
    }

    private boolean has(String name) {
        return steps.stream().anyMatch(step -> step.name().equals(name));
    }

    /** Why it was given up, as far as a step of this name says so. */
    public Optional<String> givenUpFor() {
        return steps.stream()
                .filter(step -> step.name().equals(GIVEN_UP))
                .map(Step::detail)
                .filter(Objects::nonNull)
                .reduce((first, last) -> last);
    }

    /**
     * Who may have this epoch's promotion in its log, when it is given up now (I13): the candidate
     * once a promotion may have been sent, and everybody once others may follow it.
     *
     * @param nodes all nodes of the cluster
     */
    public SortedSet<String> promotedHere(Collection<String> nodes) {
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
     * The rule that this epoch's marker has to meet; empty while nobody writes one.
     *
     * @param sealed the rule in force, which an old primary goes on with
     */
    public Optional<DurabilityRule> markedBy(DurabilityRule sealed) {
        return switch (phase) {
            case SEALING -> Optional.ofNullable(candidate).map(Candidate::rule);
            case READOPTING -> Optional.of(sealed);
            case PREPARING, REVOKING, PROMOTING, DONE, ABANDONED -> Optional.empty();
        };
    }

    /** The promise that its decider asks of every node. */
    public Promise promise() {
        return new Promise(epoch, token);
    }
}
