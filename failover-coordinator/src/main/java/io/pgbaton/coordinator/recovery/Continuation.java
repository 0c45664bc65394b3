package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Position;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.PromiseForbids;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.Lineage;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/**
 * Steps 6 to 9: what follows once a candidate stands in the journal, by the decider that chose it
 * or by a successor. Each step looks first, so that it can be done again (I10).
 */
final class Continuation {

    private final RecoveryContext context;
    private final JournalBook book;
    private final StepTimes times;
    private final NodeAccess access;
    private final Promotion promotion;

    /**
     * Whether the old primary is looked at as well: not in the first run, which clients wait for.
     */
    private boolean again;

    Continuation(RecoveryContext context, JournalBook book, StepTimes times, NodeAccess access) {
        this.context = context;
        this.book = book;
        this.times = times;
        this.access = access;
        this.promotion = new Promotion(access);
    }

    /**
     * By the decider that chose: the candidate's session is still open from the revocation.
     *
     * @param chosen with the candidate, and not written yet
     */
    Outcome fresh(Journal chosen, ParallelRevocation revocation) {
        String node = candidate(chosen).node();
        Standby standby = revocation.revoked().get(node);
        if (standby == null) {
            throw new IllegalStateException(node + " was chosen, but is not revoked");
        }
        try {
            // One that would acknowledge alone is armed only once its rule is on record (I6).
            AsyncStep<Boolean> early =
                    candidate(chosen).rule().synchronous() ? arming(chosen, standby) : null;
            Journal promoting = book.write(times.into(chosen));
            times.ended("choose", null);
            context.tellAdvanced(promoting, "fork at " + candidate(chosen).fork().lsn());
            return promoteAndSeal(
                    promoting,
                    standby,
                    early == null ? arming(promoting, standby) : early,
                    revocation);
        } catch (NodeException e) {
            return lost(chosen, e);
        }
    }

    /**
     * With a journal that has a candidate already: what it was sent is unknown until it is looked
     * at.
     */
    Outcome of(Journal journal, ParallelRevocation revocation) {
        again = true;
        String node = candidate(journal).node();
        try (ControlSession control = access.control(node)) {
            control.raisePromise();
            return attached(journal, control, revocation);
        } catch (NodeException e) {
            return lost(journal, e);
        } catch (PromiseForbids e) {
            throw new StepGuard.LeadershipLost(String.valueOf(e.getMessage()));
        }
    }

    private Outcome attached(Journal journal, ControlSession control, ParallelRevocation revocation)
            throws NodeException {
        Fork fork = candidate(journal).fork();
        if (promotion.look(control) instanceof Promotion.State.Writable(int timeline)) {
            if (timeline <= fork.timeline()) {
                // Killed in mid-promotion: writable on the old timeline [T10]. Recloned, never
                // continued.
                return open(journal, Veto.CANDIDATE_LOST, "was killed in mid-promotion");
            }
            if (!fork.isLeftBy(history(control, timeline))) {
                return open(journal, Veto.CANDIDATE_LOST, "was promoted, and not from " + fork);
            }
            return promotedAnew(journal, control, timeline, revocation);
        }
        Standby standby;
        try {
            standby = new Revocation(access).with(candidate(journal).node(), control);
        } catch (NotRevoked e) {
            return open(journal, Veto.CANDIDATE_LOST, String.valueOf(e.getMessage()));
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.SQL) {
                // A promotion is under way, which the pause refuses: it will be seen. Whoever sent
                // it may have done so before the node was armed.
                int timeline = promotion.awaitSwitch(control, fork);
                return promotedAnew(journal, control, timeline, revocation);
            }
            throw e;
        }
        try {
            Position log = standby.facts().position();
            if (!fork.isReachedBy(log)) {
                return open(
                        journal,
                        Veto.CANDIDATE_LOST,
                        "was chosen with a log up to "
                                + fork
                                + ", and has one up to "
                                + log.end()
                                + " on timeline "
                                + log.history().timeline());
            }
            return promoteAndSeal(journal, standby, arming(journal, standby), revocation);
        } finally {
            standby.close();
        }
    }

    private TimelineHistory history(ControlSession control, int timeline) throws NodeException {
        try (Session replication = access.replication(control.address().node())) {
            return new Positions(control, replication).history(timeline);
        }
    }

    /**
     * Step 6, begun beside the journal's word that a promotion may be sent: that is sent once both
     * have ended.
     */
    private AsyncStep<Boolean> arming(Journal journal, Standby standby) {
        Journal.Candidate candidate = candidate(journal);
        return AsyncStep.start(
                "names-" + candidate.node(),
                () -> {
                    new Arming(access).armCandidate(standby.control(), candidate.rule());
                    return true;
                });
    }

    /** Steps 7 to 9, of a candidate that stands in the store's journal. */
    private Outcome promoteAndSeal(
            Journal journal,
            Standby standby,
            AsyncStep<Boolean> arming,
            ParallelRevocation revocation)
            throws NodeException {
        Journal.Candidate candidate = candidate(journal);
        arming.join();
        times.ended("arm", null);
        promotion.send(standby.control());
        RepointPreparation preparation =
                RepointPreparation.now(access, candidate.rule(), revocation.revoked().values());
        int timeline = promotion.awaitSwitch(standby.control(), candidate.fork());
        times.ended("promote", "timeline " + timeline);
        return promoted(
                journal,
                standby.control(),
                standby.replication(),
                timeline,
                revocation,
                preparation);
    }

    /**
     * It was promoted before, in this epoch or in one that was given up, and may have followers
     * from then: they may acknowledge as soon as it has this rule, so the journal says SEALING
     * first (docs/decisions/0045).
     */
    private Outcome promotedAnew(
            Journal found, ControlSession control, int timeline, ParallelRevocation revocation)
            throws NodeException {
        Journal journal = found.phase() == RecoveryPhase.PROMOTING ? sealing(found) : found;
        new Arming(access).arm(control, candidate(journal).rule());
        RepointPreparation none = RepointPreparation.later(access, candidate(journal).rule());
        try (Session replication = access.replication(control.address().node())) {
            return promoted(journal, control, replication, timeline, revocation, none);
        }
    }

    /**
     * Steps 8 and 9. The marker is written while the others are sent to the new primary: it is
     * proven by those of them that have it, whichever came first.
     *
     * @param replication a look at the promoted node; one from before its promotion will do, the
     *     history is read from a file (PostgreSQL, walsender.c, SendTimeLineHistory)
     */
    private Outcome promoted(
            Journal journal,
            ControlSession control,
            Session replication,
            int timeline,
            ParallelRevocation revocation,
            RepointPreparation preparation)
            throws NodeException {
        Journal.Candidate candidate = candidate(journal);
        DurabilityRule rule = candidate.rule();
        AsyncStep<Lineage> reading =
                AsyncStep.start(
                        "line-" + candidate.node(),
                        () ->
                                Followers.promoted(
                                        new Positions(control, replication),
                                        timeline,
                                        candidate.fork(),
                                        again));
        Journal now = journal.phase() == RecoveryPhase.PROMOTING ? sealing(journal) : journal;
        Lineage lineage = reading.join();
        Followers.Sending sending =
                new Followers(access, rule, lineage, now.restoreCommands(), preparation)
                        .send(
                                revocation,
                                context.nodesWithout(rule.primary()),
                                again ? null : now.oldPrimary());
        Marking marking = new Marking(access);
        Lsn marker;
        Followers.Result followers;
        try {
            marker = marking.write(control, rule);
            times.ended("mark", null);
        } finally {
            // Whatever came of the marker: nobody is sent anywhere after this run.
            followers = sending.await();
        }
        times.ended("repoint", followers.toString());
        if (!marking.acknowledged(control, rule, marker)) {
            book.toReclone(now.epoch(), followers.offLine());
            return open(
                    now,
                    Veto.TOO_FEW_REACHABLE,
                    "promoted, but the marker at %s is not acknowledged by %s; a standby can follow %s only if its replication login succeeds (password file, pg_hba.conf, certificates), and its log shows why one fails"
                            .formatted(marker, rule, rule.primary()));
        }
        return seal(now, timeline, followers);
    }

    private Outcome seal(Journal journal, int timeline, Followers.Result followers) {
        times.ended("seal", "marker acknowledged");
        Topology topology =
                Sealing.topology(
                        context,
                        candidate(journal).rule(),
                        timeline,
                        journal.kind().name().toLowerCase(Locale.ROOT) + ": " + journal.reason());
        Journal done = times.into(journal).in(RecoveryPhase.DONE);
        book.seal(topology, done, EpochRecord.Outcome.SEALED, Sealing.hold(context, journal));
        book.toReclone(topology.epoch(), followers.offLine());
        Instant sealed = context.clock().instant();
        Sealing.tell(context, topology, journal, times.millis(), followers.toRejoin(), sealed);
        return new Outcome.Sealed(topology);
    }

    private Journal sealing(Journal journal) {
        Journal written = book.write(times.into(journal).in(RecoveryPhase.SEALING));
        times.ended("sealing-journaled", null);
        context.tellAdvanced(written, null);
        return written;
    }

    private static Journal.Candidate candidate(Journal journal) {
        Journal.Candidate candidate = journal.candidate();
        if (candidate == null) {
            throw new IllegalStateException("epoch " + journal.epoch() + " has no candidate");
        }
        return candidate;
    }

    private Outcome lost(Journal journal, NodeException e) {
        return open(journal, Veto.CANDIDATE_LOST, String.valueOf(e.getMessage()));
    }

    private Outcome open(Journal journal, Veto veto, String why) {
        return new Outcome.Open(
                veto,
                "epoch " + journal.epoch() + " in " + journal.phase() + ": " + why,
                Map.of(candidate(journal).node(), why));
    }
}
