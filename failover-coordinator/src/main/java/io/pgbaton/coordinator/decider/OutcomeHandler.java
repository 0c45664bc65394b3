package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.alerts.RoundReporter;
import io.pgbaton.coordinator.context.LastRoleChange;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Logs the outcome of each operation and remembers it for the following rounds. A seal clears the
 * suspicion and the refusal, a refusal is reported, and a recovery that stays open is timed as
 * making no progress.
 */
final class OutcomeHandler {

    private static final Logger LOG = Logger.getLogger(OutcomeHandler.class);

    private final JournalStore journalStore;
    private final RoundReporter reporter;
    private final Refusals refusals;
    private final LastRoleChange lastRoleChange;
    private final Timers timers;

    /**
     * The phase in which a promotion was last found in progress. A later failure, such as a
     * statement that times out on the busy disk, does not end the promotion.
     */
    private @Nullable Phase promoting;

    private record Phase(Epoch epoch, RecoveryPhase phase) {
        private static Phase of(Journal open) {
            return new Phase(open.epoch(), open.phase());
        }
    }

    /**
     * @param nanoTime a monotonic clock
     */
    OutcomeHandler(
            JournalStore journalStore,
            RoundReporter reporter,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.journalStore = journalStore;
        this.reporter = reporter;
        this.refusals = refusals;
        this.lastRoleChange = new LastRoleChange(nanoTime);
        this.timers = new Timers(nanoTime);
    }

    /**
     * Handles the outcome of an operation.
     *
     * @param from the primary when the operation began; empty for an adoption
     * @param epoch the epoch of the operation, used if no journal is open
     */
    void handle(String from, Outcome outcome, Epoch epoch) {
        switch (outcome) {
            case Outcome.Sealed(Topology topology) -> {
                stopRecoveryTimer();
                lastRoleChange.recordSeal(from, topology.primary());
                LOG.infof("sealed epoch=%s primary=%s", topology.epoch(), topology.primary());
                reporter.clearSuspicion();
                refusals.clear();
            }
            case Outcome.RolledBack(String why) -> {
                stopRecoveryTimer();
                LOG.warnf("switchover aborted epoch=%s cause=%s", epoch, why);
            }
            case Outcome.Refused(Veto veto, Map<String, String> nodes) ->
                    refusals.report(epoch, veto, veto.text(), nodes);
            case Outcome.Open(Veto veto, String reason, Map<String, String> nodes) -> {
                Phase phase = journalStore.openJournal().map(Phase::of).orElse(null);
                timers.track(this, phase);
                if (veto == Veto.PROMOTION_SLOW) {
                    promoting = phase;
                }
                refusals.report(
                        journalStore.openJournal().map(Journal::epoch).orElse(epoch),
                        veto,
                        reason,
                        nodes);
            }
        }
    }

    /** Stops timing the recovery, which has ended successfully or otherwise. */
    void stopRecoveryTimer() {
        timers.track(this, null);
    }

    /**
     * Returns how long the open journal has been retried without progress. The time restarts in
     * each phase.
     */
    Duration timeWithoutProgress(@Nullable Journal open) {
        return open == null ? Duration.ZERO : timers.timeInState(this, Phase.of(open));
    }

    /** Returns whether the candidate's promotion was found in progress in the journal's phase. */
    boolean isPromoting(@Nullable Journal open) {
        return open != null && Phase.of(open).equals(promoting);
    }

    /** Clears the current refusal. */
    void clearRefusal() {
        refusals.clear();
    }

    /**
     * Returns the evidence without the observations that the last role change has made obsolete.
     */
    Evidence withoutObsolete(Evidence evidence) {
        return lastRoleChange.withoutObsolete(evidence);
    }

    /**
     * Returns whether the primary changed within the last second. Routine maintenance then waits,
     * so that clients are served first.
     */
    boolean primaryChangedRecently() {
        return lastRoleChange.recent();
    }
}
