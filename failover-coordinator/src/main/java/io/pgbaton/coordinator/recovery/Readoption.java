package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.AbandonedEpochs;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Revoked;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reinstates the old primary when a recovery cannot complete, the journal has no candidate, and the
 * old primary is alive [H1]. That node has every acknowledged commit of its epoch. In the journal's
 * epoch, its promise is raised, it is armed and unfenced, the marker is written, and the epoch is
 * sealed. Without this, a false alarm combined with a lost voter would cause a permanent outage.
 * The promoted candidate of an abandoned epoch can be reinstated similarly.
 */
public final class Readoption {

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final StepTimes times;
    private final NodeAccess access;

    public Readoption(
            RecoveryContext context,
            JournalStore journalStore,
            StepTimes times,
            NodeAccess access) {
        this.context = context;
        this.journalStore = journalStore;
        this.times = times;
        this.access = access;
    }

    /**
     * Tries a re-adoption when no standby can be promoted; if that fails too, the journal stays
     * open. If an earlier candidate is recorded, the old primary is re-adopted only with proof that
     * the candidate has acknowledged nothing and never will [H2]. Otherwise the most recent
     * candidate that was promoted is chosen again [H3].
     *
     * @param revoked the revoked standbys (R), whose WAL provides that proof
     */
    public Outcome tryInsteadOfPromotion(
            Journal journal, Veto veto, Map<String, String> against, Collection<Revoked> revoked) {
        AbandonedEpochs unsealed = new AbandonedEpochs(topology(), journalStore.epochs());
        if (unsealed.mayReadopt(
                journal.oldPrimary(),
                revoked,
                context.nodes(),
                primariesOnSealedTimeline(journal.oldPrimary()))) {
            boolean onRecord = !Quorum.unsealed(topology(), journalStore.epochs()).isEmpty();
            Outcome outcome = readoptOldPrimary(journal, veto, against, onRecord);
            boolean begun =
                    journalStore
                            .openJournal()
                            .filter(j -> j.phase() == RecoveryPhase.REVOKING)
                            .isEmpty();
            if (begun || unsealed.candidates().isEmpty()) {
                return outcome;
            }
        }
        List<Journal.Candidate> candidates = unsealed.candidates();
        if (candidates.isEmpty()) {
            return open(
                    journal,
                    veto,
                    against,
                    "the old primary cannot be re-adopted, because the candidate of a forced failover may have acknowledged commits");
        }
        for (Journal.Candidate candidate : candidates) {
            Optional<Outcome> outcome = continueEarlierCandidate(journal, candidate, revoked);
            if (outcome.isPresent()) {
                return outcome.get();
            }
        }
        return refuseAsUnproven(journal, veto, against, candidates);
    }

    /**
     * Returns the nodes that run as a primary on the sealed timeline: the old primary, if it still
     * does, and recorded candidates that were killed before their timeline switch [T10]. Such nodes
     * can no longer be promoted, and cannot be revoked.
     */
    private Set<String> primariesOnSealedTimeline(String oldPrimary) {
        Set<String> remaining = new TreeSet<>();
        if (isOnSealedTimeline(oldPrimary)) {
            remaining.add(oldPrimary);
        }
        for (EpochRecord record : Quorum.unsealed(topology(), journalStore.epochs())) {
            String candidate = Objects.requireNonNull(record.rule()).primary();
            if (!candidate.equals(topology().primary()) && isOnSealedTimeline(candidate)) {
                remaining.add(candidate);
            }
        }
        return remaining;
    }

    private boolean isOnSealedTimeline(String node) {
        try (Session session = access.openUnlocked(node)) {
            return Promotion.parseState(
                                    session.query(Promotion.STATE_QUERY, access.timing().step()))
                            instanceof Promotion.State.Writable(int timeline)
                    && timeline == topology().timeline();
        } catch (NodeException e) {
            return false;
        }
    }

    /**
     * Leaves the journal open, and names every recorded candidate in the refusal, because the
     * recovery may continue with whichever comes back first.
     */
    private static Outcome refuseAsUnproven(
            Journal journal,
            Veto veto,
            Map<String, String> against,
            List<Journal.Candidate> candidates) {
        Map<String, String> nodes = new TreeMap<>(against);
        candidates.forEach(candidate ->
                nodes.put(
                        candidate.node(),
                        "was chosen as a candidate earlier and may have acknowledged commits, but is unavailable"));
        return open(
                journal,
                veto,
                nodes,
                "the old primary is unavailable, or may lack acknowledged commits");
    }

    private Outcome readoptOldPrimary(
            Journal journal, Veto veto, Map<String, String> against, boolean onRecord) {
        if (context.spec().isRemote(journal.oldPrimary())) {
            return open(
                    journal,
                    veto,
                    against,
                    "the old primary is at the other site, and cannot be re-adopted in this epoch");
        }
        try (ControlSession control = access.openControl(journal.oldPrimary())) {
            if (control.execute("select pg_is_in_recovery()").isTrue()) {
                return open(journal, veto, against, "the old primary is a standby now");
            }
            Journal reported = times.addTo(journal);
            Journal readopting =
                    onRecord
                            ? journalStore.readopt(reported, rule(reported))
                            : journalStore.write(reported.withPhase(RecoveryPhase.READOPTING));
            context.publishAdvanced(
                    readopting, "the old primary is alive and is being re-adopted: " + veto.text());
            return readopt(readopting, control);
        } catch (NodeException | HigherPromiseException e) {
            return open(journal, veto, against, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Continues in this epoch with a candidate that was promoted in an abandoned epoch and is
     * alive. Its new quorum rule has the same n, but includes all possible voters. Because that
     * rule is weaker, it is recorded before it is applied (I2), and needs no confirmation. Returns
     * empty if the candidate is unreachable or was not promoted from its recorded fork.
     */
    private Optional<Outcome> continueEarlierCandidate(
            Journal journal, Journal.Candidate newest, Collection<Revoked> revoked) {
        try (ControlSession control = access.openControl(newest.node());
                Session replication = access.openReplication(newest.node())) {
            boolean promoted =
                    new Promotion(access).readState(control)
                                    instanceof Promotion.State.Writable(int timeline)
                            && timeline > newest.fork().timeline()
                            && newest.fork()
                                    .isBranchedFromBy(
                                            new Positions(control, replication).history(timeline));
            if (!promoted) {
                return Optional.empty();
            }
        } catch (NodeException | HigherPromiseException e) {
            return Optional.empty();
        }
        Journal chosen =
                journalStore.write(
                        times.addTo(journal)
                                .withCandidate(
                                        new Journal.Candidate(
                                                newest.node(),
                                                AbandonedEpochs.widened(
                                                        context.spec(),
                                                        newest.rule(),
                                                        journal.epoch(),
                                                        node ->
                                                                revoked.stream()
                                                                        .anyMatch(one ->
                                                                                one.node()
                                                                                        .equals(
                                                                                                node))),
                                                newest.fork()),
                                        Recovery.restoreCommands(List.copyOf(revoked))));
        context.publishAdvanced(
                chosen,
                newest.node() + " was already promoted, and continues with a new quorum rule");
        try (ParallelRevocation none = new ParallelRevocation()) {
            return Optional.of(
                    new PromoteAndSeal(context, journalStore, times, access).resume(chosen, none));
        }
    }

    /** Continues a re-adoption that has already begun. */
    Outcome resume(Journal journal) {
        try (ControlSession control = access.openControl(journal.oldPrimary())) {
            return readopt(journal, control);
        } catch (NodeException | HigherPromiseException e) {
            return open(journal, Veto.TOO_FEW_REACHABLE, Map.of(), String.valueOf(e.getMessage()));
        }
    }

    private Outcome readopt(Journal journal, ControlSession control) throws NodeException {
        Topology before = topology();
        String primary = journal.oldPrimary();
        QuorumRule rule = rule(journal);
        if (!(new Promotion(access).readState(control)
                instanceof Promotion.State.Writable(int timeline))) {
            return open(journal, Veto.TOO_FEW_REACHABLE, Map.of(), primary + " is a standby now");
        }
        if (timeline != before.timeline()) {
            return open(
                    journal,
                    Veto.TOO_FEW_REACHABLE,
                    Map.of(),
                    primary + " is on timeline " + timeline + ", not " + before.timeline());
        }
        new Arming(access).arm(control, rule);
        Followers.Result followers;
        try (Session replication = access.openReplication(primary)) {
            Positions positions = new Positions(control, replication);
            try (ParallelRevocation none = new ParallelRevocation()) {
                followers =
                        Followers.forRunningPrimary(
                                        access, rule, positions, journal.restoreCommands())
                                .repoint(none, context.nodesWithout(primary), primary);
            }
        }
        times.recordStepEnd("readopt", followers.toString());
        Marking marking = new Marking(access);
        Lsn marker = marking.write(control, rule);
        if (!marking.awaitAcknowledged(control, rule, marker)) {
            return open(
                    journal,
                    Veto.TOO_FEW_REACHABLE,
                    followers.against(),
                    "re-adopting, but the marker at " + marker + " is not acknowledged");
        }
        String why = journal.abortReason().orElse(journal.reason());
        Topology topology =
                Sealing.topology(context, rule, timeline, "re-adopted: " + why)
                        .withPending(carryOverPendingRule(before, journal))
                        .withUnconfirmed(before.unconfirmed())
                        .withNotReady(before.nodesNotReady());
        journalStore.seal(
                topology,
                times.addTo(journal).withPhase(RecoveryPhase.DONE),
                EpochRecord.Outcome.READOPTED,
                null);
        context.publishTopology(topology);
        context.publishAborted(journal, "re-adopted", primary + " accepts writes again: " + why);
        return new Outcome.Sealed(topology);
    }

    /** Returns the topology's quorum rule, carried over to the journal's epoch. */
    private QuorumRule rule(Journal journal) {
        QuorumRule before = topology().rule();
        return new QuorumRule(journal.epoch(), journal.oldPrimary(), before.voters(), before.n());
    }

    /**
     * Carries a pending change of the quorum rule over to the journal's epoch. A re-adoption does
     * not confirm the change, and a walsender may still release commits by the pending rule.
     */
    private static @Nullable QuorumRule carryOverPendingRule(Topology before, Journal journal) {
        QuorumRule pending = before.pending();
        return pending == null
                ? null
                : new QuorumRule(journal.epoch(), pending.primary(), pending.voters(), pending.n());
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }

    private static Outcome open(
            Journal journal, Veto veto, Map<String, String> against, String why) {
        Map<String, String> nodes = new TreeMap<>(against);
        nodes.put(journal.oldPrimary(), why);
        return new Outcome.Open(
                veto, "epoch " + journal.epoch() + " in " + journal.phase() + ": " + why, nodes);
    }
}
