package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Sealing;
import io.pgbaton.coordinator.recovery.StepTimes;
import io.pgbaton.operations.patroni.PatroniFitness;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Completes an open journal of a Patroni cluster while clients are queued: waits until Patroni has
 * a leader, verifies that the leader accepts writes, and seals the epoch. Changes nothing on a node
 * or in Patroni. Used by one thread.
 */
public final class PatroniRecovery {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** The result of a check for Patroni's leader. */
    public sealed interface Found {

        /** A leader was verified and its epoch is sealed, with this topology. */
        record Leader(Topology topology) implements Found {}

        /**
         * No leader has been verified yet, and the journal stays open.
         *
         * @param why the reason, with the remedy in case it persists
         */
        record NoPrimary(String why) implements Found {}
    }

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PatroniFeed patroni;
    private final WriteProof proof;

    public PatroniRecovery(
            RecoveryContext context,
            JournalStore journalStore,
            PatroniFeed patroni,
            WriteProof proof) {
        this.context = context;
        this.journalStore = journalStore;
        this.patroni = patroni;
        this.proof = proof;
    }

    /**
     * Polls for a verified leader for at most {@code timeout}, and seals the epoch if there is one.
     *
     * @param settled whether to re-adopt the old primary if it is still the leader: it has not been
     *     judged failed, and no switchover is pending
     */
    public Found awaitLeaderAndSeal(
            Journal open,
            Topology before,
            StepTimes times,
            Duration timeout,
            BooleanSupplier settled) {
        return Wait.every(POLL_INTERVAL)
                .until(
                        timeout,
                        () -> findPrimary(open, before, times, settled),
                        Found.Leader.class::isInstance);
    }

    private Found findPrimary(
            Journal open, Topology before, StepTimes times, BooleanSupplier settled) {
        PatroniState state = patroni.currentState().orElse(null);
        if (state == null) {
            return new Found.NoPrimary(
                    "Patroni's keys under "
                            + patroni.prefix()
                            + " have not been read from etcd yet");
        }
        String leader = state.leader();
        boolean missing =
                leader == null || leader.equals(open.oldPrimary()) && !settled.getAsBoolean();
        if (missing && state.paused()) {
            return new Found.NoPrimary(PatroniFitness.pausedMessage(context.spec()));
        }
        if (leader == null) {
            return new Found.NoPrimary("no member holds Patroni's leader key; see patronictl list");
        }
        if (missing) {
            return new Found.NoPrimary(
                    "%s still holds Patroni's leader key (%s); if this lasts longer than Patroni's ttl, see patronictl list"
                            .formatted(leader, open.reason()));
        }
        PatroniMember member = state.members().get(leader);
        if (member == null) {
            return new Found.NoPrimary(
                    leader
                            + " is Patroni's leader, but has not published its address in etcd; see its Patroni log");
        }
        QuorumRule rule =
                state.rule(open.epoch(), leader)
                        .orElseGet(() -> soleMemberRule(open.epoch(), leader, before));
        return switch (proof.check(member.node().address())) {
            case WriteProof.Answer.Unproven(String why) -> new Found.NoPrimary(why);
            case WriteProof.Answer.Writes(int timeline) ->
                    seal(open, before, times, rule, timeline);
        };
    }

    /**
     * Returns the quorum rule for a leader that is the only remaining member. The previous nodes
     * stay listed because they may come back, but no commit waits for them (n = 0).
     */
    private static QuorumRule soleMemberRule(Epoch epoch, String leader, Topology before) {
        SortedSet<String> others = new TreeSet<>(before.rule().voters());
        others.add(before.primary());
        others.remove(leader);
        return new QuorumRule(epoch, leader, others, 0);
    }

    private Found seal(
            Journal open, Topology before, StepTimes times, QuorumRule rule, int timeline) {
        String leader = rule.primary();
        boolean stays = leader.equals(before.primary());
        if (timeline < before.timeline() || !stays && timeline == before.timeline()) {
            return new Found.NoPrimary(
                    "%s accepts writes on timeline %d, which is not a successor of timeline %d of %s; see patronictl history"
                            .formatted(leader, timeline, before.timeline(), before.primary()));
        }
        times.recordStepEnd("lead", leader + " accepts writes on timeline " + timeline);
        Topology next = Sealing.topology(context, rule, timeline, why(open, stays));
        Journal reported = times.addTo(open);
        if (stays) {
            journalStore.seal(
                    next,
                    reported.withPhase(RecoveryPhase.READOPTING).withPhase(RecoveryPhase.DONE),
                    EpochRecord.Outcome.READOPTED,
                    null);
            context.publishTopology(next);
            context.publishAborted(
                    open, "re-adopted", leader + " is still the leader: " + open.reason());
            return new Found.Leader(next);
        }
        Fork fork = new Fork(before.timeline(), Lsn.parse("0/0"), null);
        Journal done =
                reported.withCandidate(new Journal.Candidate(leader, rule, fork), Map.of())
                        .withPhase(RecoveryPhase.SEALING)
                        .withPhase(RecoveryPhase.DONE);
        journalStore.seal(next, done, EpochRecord.Outcome.SEALED, null);
        Sealing.publish(context, next, done, times.millis(), toRejoin(open), next.since());
        return new Found.Leader(next);
    }

    private static String why(Journal open, boolean stays) {
        if (stays) {
            return "still the leader: " + open.reason();
        }
        return switch (open.kind()) {
            case SWITCHOVER -> "switchover by Patroni from " + open.oldPrimary();
            case FAILOVER -> "failover by Patroni from " + open.oldPrimary();
        };
    }

    private static List<String> toRejoin(Journal open) {
        return open.kind() == Journal.Kind.FAILOVER ? List.of(open.oldPrimary()) : List.of();
    }
}
