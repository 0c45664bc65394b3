package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.alerts.VerdictNews;
import io.pgbaton.coordinator.context.LastRoleChange;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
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

    private final JournalBook book;
    private final VerdictNews news;
    private final Refusals refusals;
    private final LastRoleChange lastRoleChange;
    private final Since since;

    private record Phase(Epoch epoch, RecoveryPhase phase) {
        private static Phase of(Journal open) {
            return new Phase(open.epoch(), open.phase());
        }
    }

    /**
     * @param nanos a monotonic clock
     */
    OutcomeHandler(JournalBook book, VerdictNews news, Refusals refusals, LongSupplier nanos) {
        this.book = book;
        this.news = news;
        this.refusals = refusals;
        this.lastRoleChange = new LastRoleChange(nanos);
        this.since = new Since(nanos);
    }

    /**
     * Handles the outcome of an operation.
     *
     * @param from the primary when the operation began; empty for an adoption
     * @param epoch the epoch of the operation, used if no journal is open
     */
    void ended(String from, Outcome outcome, Epoch epoch) {
        switch (outcome) {
            case Outcome.Sealed(Topology topology) -> {
                over();
                lastRoleChange.sealed(from, topology.primary());
                LOG.infof("sealed epoch=%s primary=%s", topology.epoch(), topology.primary());
                news.sealed();
                refusals.clear();
            }
            case Outcome.GivenUp(String why) -> {
                over();
                LOG.warnf("switchover aborted epoch=%s cause=%s", epoch, why);
            }
            case Outcome.Refused(Veto veto, Map<String, String> nodes) ->
                    refusals.tell(epoch, veto, veto.text(), nodes);
            case Outcome.Open(Veto veto, String reason, Map<String, String> nodes) -> {
                book.open().ifPresent(open -> since.lasts(this, Phase.of(open)));
                refusals.tell(book.open().map(Journal::epoch).orElse(epoch), veto, reason, nodes);
            }
        }
    }

    /** Stops timing the recovery, which has ended successfully or otherwise. */
    void over() {
        since.lasts(this, null);
    }

    /**
     * Returns how long the open journal has been retried without progress. The time restarts in
     * each phase.
     */
    Duration inVain(@Nullable Journal open) {
        return open == null ? Duration.ZERO : since.known(this, Phase.of(open));
    }

    /** Clears the current refusal. */
    void nothingRefused() {
        refusals.clear();
    }

    /**
     * Returns the evidence without the observations that the last role change has made obsolete.
     */
    Evidence since(Evidence evidence) {
        return lastRoleChange.since(evidence);
    }

    /**
     * Returns whether the primary changed within the last second. Routine maintenance then waits,
     * so that clients are served first.
     */
    boolean recent() {
        return lastRoleChange.recent();
    }
}
