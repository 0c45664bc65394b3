package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.alerts.UnconfirmedDeath;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.context.Vetoes;
import io.pgbaton.coordinator.domain.AsyncDataLossEstimate;
import io.pgbaton.coordinator.domain.FailoverDelay;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Starts automatic failovers: determines whether the primary is declared failed, and whether a veto
 * applies.
 */
final class Failovers {

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final FleetBudget fleet;
    private final Refusals refusals;
    private final AsyncDataLossEstimate dataLoss = new AsyncDataLossEstimate();
    private final StuckPrimary stuckPrimary;
    private final BrokenStorage storage;
    private final UnconfirmedDeath unconfirmed;
    private final Vetoes vetoes;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    Failovers(
            RecoveryContext context,
            JournalStore journalStore,
            FleetBudget fleet,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.fleet = fleet;
        this.refusals = refusals;
        this.stuckPrimary = new StuckPrimary(context, journalStore, refusals, nanoTime);
        this.storage =
                new BrokenStorage(context, journalStore, nanoTime, Thread::startVirtualThread);
        this.unconfirmed = new UnconfirmedDeath(context, journalStore, refusals, nanoTime);
        this.timers = new Timers(nanoTime);
        this.vetoes = new Vetoes(context, journalStore, fleet, dataLoss);
    }

    /**
     * Returns the verdict on the primary, which allows for the decider's own redials. Also times
     * how long the primary has been failing.
     */
    Judgement judge(Topology topology, Evidence evidence) {
        Judgement judgement =
                Judge.judge(
                        context.spec(), topology, evidence, stuckPrimary.reconnecting(topology));
        Verdict verdict = judgement.verdict();
        boolean failing =
                verdict.allowsFailover()
                        || judgement.redial()
                        || journalStore.openJournal().isPresent()
                        || (verdict instanceof Verdict.NoLogins logins && logins.storage() != null);
        if (failing) {
            timers.track(this, topology.epoch());
        } else if (verdict.servesClients() || verdict instanceof Verdict.UnreachableFrom) {
            timers.track(this, null);
        }
        return judgement;
    }

    private Duration failingFor(Topology topology) {
        return timers.timeInState(this, topology.epoch());
    }

    /** Returns a run of an automatic recovery, which may still wait for the primary. */
    Recovery recovery(Topology topology) {
        return new Recovery(
                context,
                journalStore,
                FailoverDelay.mayWaitForPrimary(context.spec(), failingFor(topology)));
    }

    /** Records the primary's latest observed WAL position. */
    void recordPrimaryPosition(Topology topology, Evidence evidence) {
        dataLoss.recordPrimaryPosition(topology, evidence);
    }

    /**
     * Returns whether the primary is declared failed. If the voters' connections are in doubt, the
     * voters are first made to reconnect.
     */
    boolean tryDeclareFailed(Topology topology, Judgement judgement, Evidence evidence) {
        return storage.testOrDeclareFailed(topology, judgement.verdict())
                || judgement.verdict().allowsFailover()
                || stuckPrimary.redialOrDeclareFailed(
                        topology, judgement, () -> mayRedial(topology, judgement, evidence));
    }

    /**
     * The voters of a primary that still serves clients are disconnected only if a failover could
     * follow, because they cannot reconnect while new logins fail. Lagging voters cannot reconnect
     * either.
     */
    private boolean mayRedial(Topology topology, Judgement judgement, Evidence evidence) {
        Duration failingFor = failingFor(topology);
        return judgement.verdict().servesClients()
                ? vetoes.wouldAllowFailover(topology, judgement, evidence, failingFor)
                : FailoverDelay.forReplay(topology, judgement.verdict(), evidence, failingFor)
                        .isEmpty();
    }

    /**
     * Returns whether the last check would have declared the primary failed if more voters had
     * reconnected.
     */
    boolean vetoed() {
        return stuckPrimary.vetoed();
    }

    /** Reports why a primary that appears dead is not declared failed. */
    void reportUnconfirmedFailure(Topology topology, Judgement judgement, Evidence evidence) {
        unconfirmed.reportIfPersistent(topology, judgement, evidence);
    }

    /**
     * Starts a failover from a failed primary.
     *
     * @return the outcome, or empty if a veto applies, which is then reported as a refusal
     */
    Optional<Outcome> begin(Topology topology, Judgement judgement, Evidence evidence) {
        String label = judgement.verdict().label();
        Optional<Vetoes.Objection> objection =
                vetoes.firstVeto(topology, judgement, evidence, failingFor(topology));
        if (objection.isPresent()) {
            Vetoes.Objection refused = objection.get();
            refusals.report(
                    topology.epoch(),
                    refused.veto(),
                    label + " (" + judgement.reason() + "), but " + refused.text(),
                    refused.nodes());
            return Optional.empty();
        }
        return Optional.of(
                recovery(topology)
                        .begin(
                                topology.primary(),
                                label + ": " + judgement.reason(),
                                fleet.countingChange(vetoes.failover(topology, judgement))));
    }

    /** Returns the nodes that could replace the primary if the vantages reported this evidence. */
    Forecast.Succession succession(Topology topology, Evidence evidence) {
        return vetoes.succession(topology, evidence);
    }
}
