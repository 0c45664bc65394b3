package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Advice;
import io.pgbaton.coordinator.domain.AsyncDataLossEstimate;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.DryCheck;
import io.pgbaton.coordinator.domain.FailoverDelay;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Determines why no automatic failover may start although the primary is declared failed: the
 * cluster file, a hold, the dry check (step 0), a {@link FailoverDelay} or the fleet budget. These
 * checks run before any node is changed.
 */
public final class Vetoes {

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final FleetBudget fleet;
    private final AsyncDataLossEstimate dataLoss;

    /**
     * @param dataLoss the last known WAL position of the primary
     */
    public Vetoes(
            RecoveryContext context,
            JournalStore journalStore,
            FleetBudget fleet,
            AsyncDataLossEstimate dataLoss) {
        this.dataLoss = dataLoss;
        this.context = context;
        this.journalStore = journalStore;
        this.fleet = fleet;
    }

    /**
     * A veto with its explanation.
     *
     * @param text one clause for operators
     */
    public record Objection(Veto veto, String text, Map<String, String> nodes) {
        private static Objection of(Veto veto, String more) {
            return new Objection(veto, veto.text() + ": " + more, Map.of());
        }

        /**
         * Converts this veto to a forecast that no standby would be promoted. Omits figures, which
         * change at every check.
         */
        private Forecast.Succession toNoSuccessor() {
            boolean intended =
                    switch (veto) {
                        case NOT_AUTOMATIC, ON_HOLD -> true;
                        default -> false;
                    };
            String why =
                    intended || veto == Veto.MAY_LOSE_COMMITS || nodes.isEmpty()
                            ? text
                            : nodes.entrySet().stream()
                                    .sorted(Map.Entry.comparingByKey())
                                    .map(node -> node.getKey() + " " + node.getValue())
                                    .collect(Collectors.joining("; ", text + " (", ")"));
            return new Forecast.Succession.NoSuccessor(why, intended);
        }
    }

    /**
     * Returns the first veto that applies, or empty if a failover may start.
     *
     * @param failingFor how long the primary has been failing
     */
    public Optional<Objection> firstVeto(
            Topology topology, Judgement judgement, Evidence evidence, Duration failingFor) {
        return lastingVeto(topology, judgement, evidence)
                .or(() -> delay(topology, judgement, evidence, failingFor))
                .or(() ->
                        fleet.exceeded(failover(topology, judgement))
                                .map(why -> Objection.of(Veto.FLEET_BUDGET, why)));
    }

    /**
     * Returns whether a failover would start if the primary were declared failed now. Returns false
     * if the primary may acknowledge commits alone (n = 0), because nothing would then show that it
     * is cut off.
     */
    public boolean wouldAllowFailover(
            Topology topology, Judgement judgement, Evidence evidence, Duration failingFor) {
        return Quorum.rules(topology, journalStore.epochs()).stream()
                        .allMatch(QuorumRule::synchronous)
                && firstVeto(topology, judgement, evidence, failingFor).isEmpty();
    }

    private Optional<Objection> delay(
            Topology topology, Judgement judgement, Evidence evidence, Duration failingFor) {
        return FailoverDelay.forPrimary(
                        context.spec(), topology, journalStore.epochs(), evidence, failingFor)
                .or(() ->
                        FailoverDelay.forReplay(
                                topology, judgement.verdict(), evidence, failingFor))
                .map(delay -> new Objection(delay.veto(), delay.text(), delay.nodes()));
    }

    /** Returns the first veto that applies, apart from the delays and the fleet budget. */
    private Optional<Objection> lastingVeto(
            Topology topology, Judgement judgement, Evidence evidence) {
        if (context.spec().failover().mode() != ClusterSpec.Mode.AUTOMATIC) {
            return Optional.of(advised(topology, evidence));
        }
        Optional<Hold> hold = journalStore.requests().holdInForce(now());
        if (hold.isPresent()) {

            return Optional.of(
                    Objection.of(
                            Veto.ON_HOLD,
                            "set by " + hold.get().author() + ", " + hold.get().reason()));
        }
        String primary = topology.primary();
        List<QuorumRule> rules = Quorum.rules(topology, journalStore.epochs());
        Optional<CandidateChoice.Outcome.Refused> dry =
                DryCheck.checkAutomatic(context.spec(), rules, evidence, primary, primary)
                        .or(() -> AsyncDataLossEstimate.vetoAfterEdit(topology))
                        .or(() ->
                                dataLoss.veto(
                                        context.spec(),
                                        rules,
                                        evidence,
                                        judgement.verdict(),
                                        primary));
        if (dry.isPresent()) {
            CandidateChoice.Outcome.Refused refused = dry.get();
            return Optional.of(
                    new Objection(refused.veto(), refused.veto().text(), refused.nodes()));
        }
        return Optional.empty();
    }

    /**
     * Returns the nodes that an automatic failover could promote if the vantages reported this
     * evidence.
     */
    public Forecast.Succession succession(Topology topology, Evidence evidence) {
        Judgement judgement = Judge.judge(context.spec(), topology, evidence);
        Optional<Objection> objection = lastingVeto(topology, judgement, evidence);
        if (objection.isPresent()) {
            return objection.get().toNoSuccessor();
        }
        if (!judgement.verdict().allowsFailover()) {
            return new Forecast.Succession.NoSuccessor(
                    "the primary's failure could not be confirmed: " + judgement.reason(), false);
        }
        List<QuorumRule> rules = Quorum.rules(topology, journalStore.epochs());
        String primary = topology.primary();
        List<String> blocked =
                context.restart().unavailableReason().isEmpty()
                        ? List.of()
                        : topology.voters().stream()
                                .filter(evidence::hasTooLowLimit)
                                .sorted()
                                .toList();
        Evidence revocable = evidence.without(blocked);
        if (DryCheck.checkAutomatic(context.spec(), rules, revocable, primary, primary)
                .isPresent()) {
            return new Forecast.Succession.NoSuccessor(
                    "an operator must first restart %s with the primary's limits"
                            .formatted(String.join(" and ", blocked)),
                    false);
        }
        return new Forecast.Succession.Of(
                DryCheck.successors(context.spec(), rules, revocable, primary));
    }

    private Objection advised(Topology topology, Evidence evidence) {
        Advice advice =
                Advice.of(
                        context.spec(),
                        topology,
                        Quorum.rules(topology, journalStore.epochs()),
                        evidence);
        String mode = context.spec().failover().mode().name().toLowerCase(Locale.ROOT);
        return new Objection(
                Veto.NOT_AUTOMATIC,
                "failover.mode is " + mode + ": " + advice.text(),
                advice.nodes());
    }

    /** Describes the failover that would start now, as the fleet budget counts it. */
    public FleetLedger.Entry failover(Topology topology, Judgement judgement) {
        return fleet.failover(
                context.spec().name(), topology.primary(), judgement.verdict(), now());
    }

    private Instant now() {
        return context.clock().instant();
    }
}
