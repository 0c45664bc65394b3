package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.requests.SwitchoverAnswers;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Handles requests for a planned switchover of a Patroni cluster: runs the pre-flight checks,
 * pauses the pools' clients, and sends the request to Patroni. The outcome is read from Patroni's
 * keys.
 */
final class PatroniSwitchovers {

    private static final Logger LOG = Logger.getLogger(PatroniSwitchovers.class);

    /**
     * Runs the request to Patroni outside the decider's thread, because Patroni responds only when
     * the switchover has ended.
     */
    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("patroni-switchover").start(task);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PatroniApi api;
    private final Patroni declared;
    private final PoolPauses pauses;
    private final SwitchoverAnswers answers;
    private final DisturbanceWait disturbance;
    private CompletableFuture<PatroniApi.Answer> asked =
            CompletableFuture.completedFuture(new PatroniApi.Answer.Taken());

    PatroniSwitchovers(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            PatroniApi api,
            Patroni declared,
            LongSupplier nanoTime) {
        this.disturbance = new DisturbanceWait(nanoTime);
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
        this.api = api;
        this.declared = declared;
        this.pauses =
                new PoolPauses(decider.store(), decider.cluster(), decider.pools()::outOfService);
        this.answers = new SwitchoverAnswers(context, journalStore);
    }

    /**
     * Returns whether Patroni has not yet responded to the switchover request, or has refused it
     * and the journal does not say so yet.
     */
    boolean isInProgress(Journal open) {
        return !asked.isDone() || refusal(open).isPresent();
    }

    /**
     * Handles the current switchover request while no journal is open: records the result of one
     * that has run, refuses an expired one, or checks and starts one that is due.
     */
    void handleRequest(
            Topology topology, PatroniState patroni, Judgement judgement, Evidence evidence) {
        Optional<SwitchoverRequest> request = journalStore.requests().switchover();
        if (request.isEmpty() || request.get().hasEnded()) {
            return;
        }
        SwitchoverRequest wanted = request.get();
        if (wanted.state() == SwitchoverRequest.State.RUNNING) {
            answers.storeResult(wanted, topology);
        } else if (wanted.expired(now())) {
            answers.refuse(
                    wanted,
                    topology.epoch(),
                    "the request expired before a coordinator started it",
                    null);
        } else if (disturbance.wasOvertaken(wanted.id(), topology.epoch())) {
            answers.refuse(wanted, topology.epoch(), DisturbanceWait.FAILOVER_MEANWHILE, null);
        } else if (wanted.due(now())) {
            check(wanted, topology, patroni, judgement, evidence);
        }
    }

    private void check(
            SwitchoverRequest request,
            Topology topology,
            PatroniState patroni,
            Judgement judgement,
            Evidence evidence) {
        Hold hold = journalStore.requests().holdInForce(now()).orElse(null);
        PatroniPreflight preflight =
                new PatroniPreflight(
                        context.spec(),
                        topology.primary(),
                        patroni,
                        evidence,
                        judgement,
                        hold,
                        decider.pools().reachabilityByPool());
        SwitchoverReport report = preflight.report(request.to());
        if (preflight.mayPassSoon(report, request.to())
                && disturbance.shouldWait(request.id(), topology.epoch())) {
            return;
        }
        PatroniDrain drain = new PatroniDrain(decider, context.pacedFor(evidence), request);
        report = drain.withDrainOptions(report);
        if (!answers.completeIfDryRunOrFailed(request, topology.epoch(), report)) {
            begin(request, report, patroni, drain);
        }
    }

    private void begin(
            SwitchoverRequest request,
            SwitchoverReport report,
            PatroniState patroni,
            PatroniDrain drain) {
        String from = report.from();
        String to = Objects.requireNonNull(report.to());
        PatroniMember leader = Objects.requireNonNull(patroni.members().get(from));
        LOG.infof(
                "starting switchover by Patroni from=%s to=%s author=%s",
                from, to, request.author());
        try (PoolPauses.PauseWatch pauseWatch = pauses.startWatching()) {
            Journal planned =
                    journalStore
                            .succession()
                            .plan(
                                    Journal.Kind.SWITCHOVER,
                                    from,
                                    "to " + to + ", requested by " + request.author(),
                                    now())
                            .withPhase(RecoveryPhase.REVOKING);
            Journal open = journalStore.succession().begin(planned, request, report);
            context.publishStarted(open, false);
            try {
                drain.await(pauseWatch, open.epoch(), leader.node().address());
            } catch (SwitchoverAborted e) {
                abort(open, String.valueOf(e.getMessage()));
                return;
            }
            asked =
                    CompletableFuture.supplyAsync(
                            () -> api.switchover(leader.api(), declared.api(), from, to),
                            BACKGROUND);
            asked.thenAccept(answer ->
                    LOG.infof("Patroni's response to the switchover request: %s", answer));
        }
    }

    /**
     * Aborts the switchover, and records the reason in the journal for the requester. Clients are
     * then resumed on the old primary.
     */
    private void abort(Journal open, String why) {
        LOG.warnf("switchover aborted epoch=%s cause=%s", open.epoch(), why);
        journalStore.write(open.withStep(new Journal.Step(Journal.GIVEN_UP, now(), 0, why)));
    }

    /**
     * Records in the journal that Patroni has refused the switchover, if it has, and returns the
     * current journal.
     */
    Journal recordRefusal(Journal open) {
        return refusal(open)
                .map(why -> open.withStep(new Journal.Step(Journal.GIVEN_UP, now(), 0, why)))
                .map(journalStore::write)
                .orElse(open);
    }

    private Optional<String> refusal(Journal open) {
        return open.kind() == Journal.Kind.SWITCHOVER
                        && open.abortReason().isEmpty()
                        && asked.isDone()
                        && asked.join() instanceof PatroniApi.Answer.Refused(String why)
                ? Optional.of(why)
                : Optional.empty();
    }

    private Instant now() {
        return context.clock().instant();
    }
}
