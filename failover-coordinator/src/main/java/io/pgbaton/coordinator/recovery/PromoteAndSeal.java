package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.Lineage;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Recovery steps 6 to 9 (arm, promote, repoint, seal), which follow the choice of a candidate. Run
 * by the decider that chose it, or by a successor. Each step checks the current state first, so
 * that it can be repeated (I10).
 */
public final class PromoteAndSeal {

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final StepTimes times;
    private final NodeAccess access;
    private final Promotion promotion;

    /**
     * Whether this run resumes a journal that already has a candidate. Only then is the old primary
     * also checked and repointed; the first run skips it, because clients are waiting.
     */
    private boolean resumed;

    public PromoteAndSeal(
            RecoveryContext context,
            JournalStore journalStore,
            StepTimes times,
            NodeAccess access) {
        this.context = context;
        this.journalStore = journalStore;
        this.times = times;
        this.access = access;
        this.promotion = new Promotion(access);
    }

    /**
     * Runs steps 6 to 9 directly after the choice, in the candidate's session that is still open
     * from the revocation.
     *
     * @param chosen the journal with the candidate, not yet written to etcd
     */
    public Outcome runAfterChoice(Journal chosen, ParallelRevocation revocation) {
        String node = candidate(chosen).node();
        Standby standby = revocation.revoked().get(node);
        if (standby == null) {
            throw new IllegalStateException(node + " was chosen, but is not revoked");
        }
        try {
            // Arm in parallel with the journal write, unless n = 0: a candidate that would
            // acknowledge commits alone is armed only once its rule is recorded (I6).
            AsyncStep<Boolean> early =
                    candidate(chosen).rule().synchronous() ? startArming(chosen, standby) : null;
            Journal promoting = journalStore.write(times.addTo(chosen));
            times.recordStepEnd("choose", null);
            context.publishAdvanced(promoting, "fork at " + candidate(chosen).fork().lsn());
            return promoteAndSeal(
                    promoting,
                    standby,
                    early == null ? startArming(promoting, standby) : early,
                    revocation);
        } catch (NodeException e) {
            return lost(chosen, e);
        }
    }

    /**
     * Resumes a journal that already has a candidate. Inspects the candidate first, because it is
     * unknown which statements an earlier run has sent to it.
     */
    Outcome resume(Journal journal, ParallelRevocation revocation) {
        resumed = true;
        String node = candidate(journal).node();
        try (ControlSession control = access.openControl(node)) {
            control.raisePromise();
            return resumeWithCandidate(journal, control, revocation);
        } catch (NodeException e) {
            return lost(journal, e);
        } catch (HigherPromiseException e) {
            throw new StepGuard.LeadershipLost(String.valueOf(e.getMessage()));
        }
    }

    private Outcome resumeWithCandidate(
            Journal journal, ControlSession control, ParallelRevocation revocation)
            throws NodeException {
        Fork fork = candidate(journal).fork();
        if (promotion.readState(control) instanceof Promotion.State.Writable(int timeline)) {
            if (timeline <= fork.timeline()) {
                // The candidate was killed during promotion, and is writable on the old timeline
                // [T10]. It must be re-cloned; its promotion is never continued.
                return leaveJournalOpen(
                        journal, Veto.CANDIDATE_LOST, "was killed in mid-promotion");
            }
            if (!fork.isBranchedFromBy(history(control, timeline))) {
                return leaveJournalOpen(
                        journal,
                        Veto.CANDIDATE_LOST,
                        "was promoted, but not from the expected WAL position " + fork);
            }
            return continueAlreadyPromoted(journal, control, timeline, revocation);
        }
        Standby standby;
        try {
            standby = new Revocation(access).revokeAndDrain(candidate(journal).node(), control);
        } catch (NotRevoked e) {
            return leaveJournalOpen(journal, Veto.CANDIDATE_LOST, String.valueOf(e.getMessage()));
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.SQL) {
                // Pausing replay fails while a promotion is in progress, so wait for the
                // timeline switch. Then arm again: the promotion may have been sent before the node
                // was armed.
                OptionalInt timeline = promotion.awaitSwitch(control, fork);
                if (timeline.isPresent()) {
                    return continueAlreadyPromoted(
                            journal, control, timeline.getAsInt(), revocation);
                }
                if (Promotion.isOngoing(e)) {
                    return stillPromoting(journal);
                }
            }
            throw e;
        }
        try {
            WalPosition position = standby.facts().position();
            if (!fork.isReachedBy(position)) {
                return leaveJournalOpen(
                        journal,
                        Veto.CANDIDATE_LOST,
                        "was chosen with WAL up to "
                                + fork
                                + ", but now has WAL up to "
                                + position.end()
                                + " on timeline "
                                + position.history().timeline());
            }
            return promoteAndSeal(journal, standby, startArming(journal, standby), revocation);
        } finally {
            standby.close();
        }
    }

    private TimelineHistory history(ControlSession control, int timeline) throws NodeException {
        try (Session replication = access.openReplication(control.address().node())) {
            return new Positions(control, replication).history(timeline);
        }
    }

    /**
     * Starts step 6 (arm) on another thread, so that it can overlap with journaling PROMOTING. The
     * promotion is sent only after both have completed.
     */
    private AsyncStep<Boolean> startArming(Journal journal, Standby standby) {
        Journal.Candidate candidate = candidate(journal);
        return AsyncStep.start(
                "names-" + candidate.node(),
                () -> {
                    new Arming(access).armCandidate(standby.control(), candidate.rule());
                    return true;
                });
    }

    /**
     * Waits for the arming, then runs steps 7 to 9 (promote, repoint, seal). The candidate must
     * already be recorded in the journal in etcd.
     */
    private Outcome promoteAndSeal(
            Journal journal,
            Standby standby,
            AsyncStep<Boolean> arming,
            ParallelRevocation revocation)
            throws NodeException {
        Journal.Candidate candidate = candidate(journal);
        arming.join();
        times.recordStepEnd("arm", null);
        promotion.promoteIfStillRevoked(standby.control());
        RepointPreparation preparation =
                RepointPreparation.startAll(
                        access, candidate.rule(), revocation.revoked().values());
        OptionalInt switched = promotion.awaitSwitch(standby.control(), candidate.fork());
        if (switched.isEmpty()) {
            return stillPromoting(journal);
        }
        int timeline = switched.getAsInt();
        times.recordStepEnd("promote", "timeline " + timeline);
        return repointAndSeal(
                journal,
                standby.control(),
                standby.replication(),
                timeline,
                revocation,
                preparation);
    }

    /**
     * Continues with a candidate that was already promoted, in this epoch or in an abandoned one.
     * Standbys may still follow it from then, and can acknowledge commits as soon as it has the new
     * quorum rule. SEALING is therefore journaled before the candidate is armed
     * (docs/design/decisions/0045).
     */
    private Outcome continueAlreadyPromoted(
            Journal found, ControlSession control, int timeline, ParallelRevocation revocation)
            throws NodeException {
        Journal journal = found.phase() == RecoveryPhase.PROMOTING ? sealing(found) : found;
        new Arming(access).arm(control, candidate(journal).rule());
        RepointPreparation none = RepointPreparation.onDemand(access, candidate(journal).rule());
        try (Session replication = access.openReplication(control.address().node())) {
            return repointAndSeal(journal, control, replication, timeline, revocation, none);
        }
    }

    /**
     * Runs steps 8 and 9 (repoint, seal). The marker is written while the standbys are being
     * repointed to the new primary; their acknowledgement proves it in either order.
     *
     * @param replication a replication session to the promoted node; it may have been opened before
     *     the promotion, because the timeline history is read from a file (PostgreSQL, walsender.c,
     *     SendTimeLineHistory)
     */
    private Outcome repointAndSeal(
            Journal journal,
            ControlSession control,
            Session replication,
            int timeline,
            ParallelRevocation revocation,
            RepointPreparation preparation)
            throws NodeException {
        Journal.Candidate candidate = candidate(journal);
        QuorumRule rule = candidate.rule();
        AsyncStep<Lineage> reading =
                AsyncStep.start(
                        "line-" + candidate.node(),
                        () ->
                                Followers.lineageOfPromotedNode(
                                        new Positions(control, replication),
                                        timeline,
                                        candidate.fork(),
                                        resumed));
        Journal now = journal.phase() == RecoveryPhase.PROMOTING ? sealing(journal) : journal;
        Lineage lineage = reading.join();
        Followers.Sending sending =
                new Followers(access, rule, lineage, now.restoreCommands(), preparation)
                        .startRepoint(
                                revocation,
                                context.nodesWithout(rule.primary()),
                                resumed ? null : now.oldPrimary());
        Marking marking = new Marking(access);
        Lsn marker;
        Followers.Result followers;
        try {
            marker = marking.write(control, rule);
            times.recordStepEnd("mark", null);
        } finally {
            // Wait even if writing the marker failed, so that no standby is repointed after this
            // run has ended.
            followers = sending.await();
        }
        times.recordStepEnd("repoint", followers.toString());
        if (!marking.awaitAcknowledged(control, rule, marker)) {
            journalStore.markForReclone(now.epoch(), followers.diverged());
            return leaveJournalOpen(
                    now,
                    Veto.TOO_FEW_REACHABLE,
                    "promoted, but the marker at %s is not acknowledged by %s; %s"
                            .formatted(marker, rule, remedy(now, followers)));
        }
        return seal(now, timeline, followers);
    }

    private String remedy(Journal journal, Followers.Result followers) {
        QuorumRule rule = candidate(journal).rule();
        if (rule.acknowledgedBy(followers.following())) {
            return "a standby can follow %s only if its replication login succeeds (password file, pg_hba.conf, certificates); see the standbys' logs for login errors"
                    .formatted(rule.primary());
        }
        List<String> missing =
                rule.voters().stream()
                        .filter(voter -> !followers.following().contains(voter))
                        .toList();
        boolean mayDegrade =
                followers.following().isEmpty()
                        && !journal.forced()
                        && context.spec().durability().whenShort() == ClusterSpec.WhenShort.BLOCK;
        return "writes wait for a standby: start or restart PostgreSQL on "
                + String.join(" or ", missing)
                + (mayDegrade
                        ? ", or set durability.whenShort: degrade to accept writes without a standby"
                        : "");
    }

    private Outcome seal(Journal journal, int timeline, Followers.Result followers) {
        times.recordStepEnd("seal", "marker acknowledged");
        Topology topology =
                Sealing.topology(
                                context,
                                candidate(journal).rule(),
                                timeline,
                                journal.kind().name().toLowerCase(Locale.ROOT)
                                        + ": "
                                        + journal.reason())
                        .withNotReady(
                                journalStore
                                        .topology()
                                        .map(Topology::nodesNotReady)
                                        .orElse(Set.of()));
        Journal done = times.addTo(journal).withPhase(RecoveryPhase.DONE);
        journalStore.seal(
                topology,
                done,
                EpochRecord.Outcome.SEALED,
                Sealing.hold(
                        context.spec().failover(),
                        journal,
                        journalStore.epochs(),
                        context.clock().instant()));
        journalStore.markForReclone(topology.epoch(), followers.diverged());
        Instant sealed = context.clock().instant();
        Sealing.publish(context, topology, journal, times.millis(), followers.toRejoin(), sealed);
        return new Outcome.Sealed(topology);
    }

    private Journal sealing(Journal journal) {
        Journal written = journalStore.write(times.addTo(journal).withPhase(RecoveryPhase.SEALING));
        times.recordStepEnd("sealing-journaled", null);
        context.publishAdvanced(written, null);
        return written;
    }

    private static Journal.Candidate candidate(Journal journal) {
        Journal.Candidate candidate = journal.candidate();
        if (candidate == null) {
            throw new IllegalStateException("epoch " + journal.epoch() + " has no candidate");
        }
        return candidate;
    }

    private Outcome stillPromoting(Journal journal) {
        return leaveJournalOpen(
                journal,
                Veto.PROMOTION_SLOW,
                "the promotion of %s is still in progress, and may take up to %s (failover.promotionTimeout)"
                        .formatted(
                                candidate(journal).node(),
                                Quantity.format(context.spec().failover().promotionTimeout())));
    }

    private Outcome lost(Journal journal, NodeException e) {
        return leaveJournalOpen(journal, Veto.CANDIDATE_LOST, String.valueOf(e.getMessage()));
    }

    private Outcome leaveJournalOpen(Journal journal, Veto veto, String why) {
        return new Outcome.Open(
                veto,
                "epoch " + journal.epoch() + " in " + journal.phase() + ": " + why,
                Map.of(candidate(journal).node(), why));
    }
}
