package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.alerts.UnconfirmedDeath;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.context.Vetoes;
import io.pgbaton.coordinator.domain.AsyncDataLossEstimate;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Starts automatic failovers: determines whether the primary is convicted, and whether a veto
 * applies.
 */
final class Failovers {

    private final RecoveryContext context;
    private final JournalStore book;
    private final FleetBudget fleet;
    private final Refusals refusals;
    private final AsyncDataLossEstimate exposure = new AsyncDataLossEstimate();
    private final StuckPrimary stuck;
    private final BrokenStorage storage;
    private final UnconfirmedDeath unconfirmed;
    private final Vetoes vetoes;

    /**
     * @param nanos a monotonic clock
     */
    Failovers(
            RecoveryContext context,
            JournalStore book,
            FleetBudget fleet,
            Refusals refusals,
            LongSupplier nanos) {
        this.context = context;
        this.book = book;
        this.fleet = fleet;
        this.refusals = refusals;
        this.stuck = new StuckPrimary(context, book, refusals, nanos);
        this.storage = new BrokenStorage(context, book, nanos, Thread::startVirtualThread);
        this.unconfirmed = new UnconfirmedDeath(context, book, refusals, nanos);
        this.vetoes = new Vetoes(context, book, fleet, exposure);
    }

    /** Returns the verdict on the primary, which allows for the decider's own redials. */
    Judgement judge(Topology topology, Evidence evidence) {
        return Judge.judge(context.spec(), topology, evidence, stuck.reconnecting(topology));
    }

    /** Records the primary's latest observed WAL position. */
    void recordPrimaryPosition(Topology topology, Evidence evidence) {
        exposure.recordPrimaryPosition(topology, evidence);
    }

    /**
     * Returns whether the primary is convicted. If the voters' connections are in doubt, the voters
     * are first made to reconnect.
     */
    boolean tryConvict(Topology topology, Judgement judgement, Evidence evidence) {
        return storage.testOrConvict(topology, judgement.verdict())
                || judgement.verdict().convicts()
                || stuck.redialOrConvict(
                        topology,
                        judgement,
                        () -> vetoes.wouldAllowFailover(topology, judgement, evidence));
    }

    /**
     * Returns whether the last check would have convicted the primary if more voters had
     * reconnected.
     */
    boolean vetoed() {
        return stuck.vetoed();
    }

    /** Reports why a primary that appears dead is not convicted. */
    void reportUnconfirmedFailure(Topology topology, Judgement judgement, Evidence evidence) {
        unconfirmed.reportIfPersistent(topology, judgement, evidence);
    }

    /**
     * Starts a failover from a convicted primary.
     *
     * @return the outcome, or empty if a veto applies, which is then reported as a refusal
     */
    Optional<Outcome> begin(Topology topology, Judgement judgement, Evidence evidence) {
        String label = judgement.verdict().label();
        Optional<Vetoes.Objection> objection =
                vetoes.firstVetoOrHold(topology, judgement, evidence);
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
                new Recovery(context, book)
                        .begin(
                                topology.primary(),
                                label + ": " + judgement.reason(),
                                fleet.countingChange(vetoes.failover(topology, judgement))));
    }

    /** Returns the nodes that could replace the primary if the vantages reported this evidence. */
    Forecast.Succession succession(Topology topology, Evidence evidence) {
        return vetoes.succession(topology, evidence);
    }

    /** Releases a hold that the fleet budget has set, because the primary is serving clients. */
    void releaseFleetHold() {
        vetoes.releaseFleetHold();
    }
}
