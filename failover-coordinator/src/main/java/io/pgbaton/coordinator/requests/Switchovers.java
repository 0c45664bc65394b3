package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.domain.Preflight;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.StorageCheck;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.Switchover;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionDrain;
import io.pgbaton.coordinator.recovery.switchover.TransactionWait;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests for a planned switchover: checks each request, refuses or begins it, and stores
 * the result. The result is derived from the state in etcd, so that the next decider reports the
 * same one.
 */
final class Switchovers {

    private static final Logger LOG = Logger.getLogger(Switchovers.class);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final SwitchoverAnswers answers;
    private final ReadinessWatch readiness;
    private final DisturbanceWait disturbance;
    private final LongSupplier nanoTime;
    private @Nullable SwitchoverCheckpoint checkpoint;
    private @Nullable TransactionWait wait;

    Switchovers(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            PoolPauses pauses,
            ReadinessWatch readiness,
            LongSupplier nanoTime) {
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
        this.pauses = pauses;
        this.answers = new SwitchoverAnswers(context, journalStore);
        this.readiness = readiness;
        this.disturbance = new DisturbanceWait(nanoTime);
        this.nanoTime = nanoTime;
    }

    /** Refuses any due switchover request, because a journal is open. */
    void refuseDuring(Journal open) {
        refuse(
                open.epoch(),
                "a failover or switchover to epoch " + open.epoch() + " is in progress");
    }

    /** Refuses any due switchover request with the given reason. */
    void refuse(Epoch epoch, String why) {
        journalStore
                .requests()
                .switchover()
                .filter(request -> request.due(now()))
                .ifPresent(request -> answers.refuse(request, epoch, why, null));
    }

    /**
     * Stores the result of a finished switchover, or checks and begins one that is due. Call this
     * method only when no journal is open.
     *
     * @return the outcome, if a switchover was begun
     */
    Optional<Outcome> handleRequest(Topology topology, Judgement judgement, Evidence evidence) {
        Optional<SwitchoverRequest> request = journalStore.requests().switchover();
        if (request.isEmpty() || request.get().state().over()) {
            return Optional.empty();
        }
        if (request.get().state() == SwitchoverRequest.State.RUNNING) {
            answers.storeResult(request.get(), topology);
            return Optional.empty();
        }
        if (checkpoint != null && !checkpoint.isFor(request.get().id())) {
            checkpoint = null;
        }
        if (disturbance.wasOvertaken(request.get().id(), topology.epoch())
                || (checkpoint != null && !checkpoint.epoch().equals(topology.epoch()))) {
            answers.refuse(
                    request.get(), topology.epoch(), DisturbanceWait.FAILOVER_MEANWHILE, null);
            return Optional.empty();
        }
        if (checkpoint != null && checkpoint.isRunning()) {
            if (checkpoint.isSlow() && !request.get().wasStarted()) {
                journalStore
                        .requests()
                        .storeResult(request.get().waitingForTransactions(checkpoint.report()));
            }
            return Optional.empty();
        }
        try {
            resumeWait(request.get(), topology);
            if (!request.get().due(now())
                    || (wait != null && wait.shouldKeepWaiting())
                    || awaitsReadinessCheck(request.get(), judgement)) {
                return Optional.empty();
            }
            return checked(request.get(), topology, judgement, evidence);
        } catch (NodeException e) {
            if (!waitsAfter(e, request.get(), topology)) {
                String why = "the primary cannot be queried: " + e.getMessage();
                answers.refuse(request.get(), topology.epoch(), why, request.get().report());
            }
            return Optional.empty();
        }
    }

    /**
     * Returns whether the request is tried again, because a node was only slow before any change.
     */
    private boolean waitsAfter(
            @Nullable Throwable failure, SwitchoverRequest request, Topology topology) {
        return failure instanceof NodeException e
                && e.kind() == NodeException.Kind.SILENT
                && disturbance.shouldWait(request.id(), topology.epoch());
    }

    /**
     * Discards the wait for transactions of an earlier request, and restarts a wait that the
     * previous decider began.
     */
    private void resumeWait(SwitchoverRequest request, Topology topology) throws NodeException {
        if (wait != null && !wait.isFor(request.id(), topology)) {
            wait = null;
        }
        SwitchoverRequest.Drain options = request.drain();
        if (wait == null && options != null && request.wasStarted() && !request.expired(now())) {
            wait = startWait(request, topology, options.timeout());
        }
    }

    private TransactionWait startWait(
            SwitchoverRequest request, Topology topology, Duration timeout) throws NodeException {
        return new TransactionWait(access(topology), request.id(), topology.primary(), timeout);
    }

    private NodeAccess access(Topology topology) {
        return context.access(new Promise(topology.epoch(), journalStore.token()));
    }

    /**
     * Returns whether the request must wait for a new readiness check. Only an operator's request
     * waits, and only while the primary is serving and the request has not expired.
     */
    private boolean awaitsReadinessCheck(SwitchoverRequest request, Judgement judgement) {
        return request.because() == null
                && judgement.verdict().servesClients()
                && !request.expired(now())
                && !readiness.hasCheckedSince(request);
    }

    private Optional<Outcome> checked(
            SwitchoverRequest request, Topology topology, Judgement judgement, Evidence evidence)
            throws NodeException {
        if (wait == null && checkpoint == null && request.expired(now())) {
            answers.refuse(
                    request,
                    topology.epoch(),
                    "the request expired before a decider picked it up",
                    null);
            return Optional.empty();
        }
        Optional<String> bound =
                journalStore.requests().majorUpgrade().flatMap(MajorUpgrade::switchoverBlocker);
        if (request.because() == null && bound.isPresent()) {
            answers.refuse(request, topology.epoch(), bound.get(), null);
            return Optional.empty();
        }
        Hold hold = journalStore.requests().holdInForce(now()).orElse(null);
        Preflight preflight =
                new Preflight(
                        context.spec(),
                        topology,
                        Quorum.rules(topology, journalStore.epochs()),
                        evidence,
                        judgement,
                        hold,
                        decider.pools().reachabilityByPool(),
                        readiness.lastResult(),
                        request.because());
        SwitchoverReport report = preflight.report(request.to());
        if (!report.failedChecks().isEmpty()
                && preflight.mayPassSoon(report, request.to())
                && disturbance.shouldWait(request.id(), topology.epoch())) {
            return Optional.empty();
        }
        if (request.because() != null && report.failedChecks().isEmpty()) {
            report = storageCheck(topology, evidence).checkAndReport(report);
        }
        report = withPausedStandbyNote(report, evidence);
        boolean healthy = judgement.verdict() instanceof Verdict.Healthy;
        if (report.failedChecks().isEmpty() || (request.dryRun() && healthy)) {
            report = withReplicationRisks(report, request, access(topology), evidence, healthy);
        }
        if (request.dryRun() && healthy) {
            report = new UnloggedTables(context, topology.primary()).addTo(report);
        }
        DrainPlan plan =
                decider.drainPlan(context.spec(), context.spec().drain().optionsFor(request));
        report = report.with(plan.check());
        if (answers.completeIfDryRunOrFailed(request, topology.epoch(), report)) {
            return Optional.empty();
        }
        // A primary that is not healthy may have a full disk, on which a checkpoint can crash it.
        if (checkpoint == null && healthy) {
            checkpoint = new SwitchoverCheckpoint(access(topology), request, report, nanoTime);
            return Optional.empty();
        }
        RecoveryContext paced = context.pacedFor(evidence);
        try {
            // The long wait needs new connections, which a primary that is not healthy may reject.
            Optional<TransactionDrain> drain =
                    !healthy && request.drain() == null
                            ? Optional.of(new TransactionDrain(paced, plan, null))
                            : advanceDrain(request, report, topology, plan)
                                    .map(start -> new TransactionDrain(paced, plan, start));
            if (drain.isEmpty()) {
                return Optional.empty();
            }
            LOG.infof(
                    "starting switchover from=%s to=%s author=%s",
                    report.from(), report.to(), request.author());
            return Optional.of(
                    new Switchover(paced, journalStore, pauses)
                            .begin(request, report, drain.get()));
        } catch (SwitchoverAborted e) {
            if (!waitsAfter(e.getCause(), request, topology)) {
                answers.refuse(request, topology.epoch(), String.valueOf(e.getMessage()), report);
            }
            return Optional.empty();
        }
    }

    /**
     * Adds the checks of {@link ReplicationRisks}.
     *
     * @throws NodeException if a healthy primary cannot be queried, and the request could be
     *     refused because of the answer
     */
    private static SwitchoverReport withReplicationRisks(
            SwitchoverReport report,
            SwitchoverRequest request,
            NodeAccess access,
            Evidence evidence,
            boolean healthy)
            throws NodeException {
        try (Session primary = access.openUnlocked(report.from())) {
            return ReplicationRisks.read(
                            primary, access.timing().step(), access.spec(), evidence, report)
                    .addTo(report, !request.acceptsRisks());
        } catch (NodeException e) {
            if (healthy && !request.dryRun() && !request.acceptsRisks()) {
                throw e;
            }
            return report.with(
                    new SwitchoverReport.Check(
                            SwitchoverReport.UNKNOWN,
                            true,
                            "whether the primary has subscriptions or undeclared standbys: "
                                    + e.getMessage()));
        }
    }

    /**
     * Starts or ends the wait for running transactions (step 1). The pre-flight checks run before
     * the wait and again after it.
     *
     * @return when the wait began, by the primary's clock; empty while the request waits
     */
    private Optional<String> advanceDrain(
            SwitchoverRequest request, SwitchoverReport report, Topology topology, DrainPlan plan)
            throws NodeException, SwitchoverAborted {
        TransactionWait waiting = wait;
        if (waiting == null) {
            waiting = startWait(request, topology, plan.timeout());
            wait = waiting;
            if (waiting.shouldKeepWaiting()) {
                // The stored limits show the requester and a successor how long the request may
                // wait.
                journalStore
                        .requests()
                        .storeResult(
                                request.withDrainOptions(context.spec().drain().optionsFor(request))
                                        .waitingForTransactions(report));
                return Optional.empty();
            }
        }
        if (!plan.terminate()) {
            waiting.requireEnded();
        }
        return Optional.of(waiting.startTime());
    }

    /**
     * Adds a note to the report if a promotable standby has its replay paused, because the
     * switchover may resume it.
     */
    private SwitchoverReport withPausedStandbyNote(SwitchoverReport report, Evidence evidence) {
        String paused =
                context.spec().nodes().stream()
                        .filter(ClusterSpec.Node::promotable)
                        .map(ClusterSpec.Node::name)
                        .filter(node ->
                                evidence.state(node).filter(NodeState::replayPaused).isPresent())
                        .collect(Collectors.joining(", "));
        return paused.isEmpty()
                ? report
                : report.with(
                        new SwitchoverReport.Check(
                                "paused",
                                true,
                                "replay on %s is paused; it is resumed if the other voters are too few to prove that no commit is lost"
                                        .formatted(paused)));
    }

    /**
     * Returns a check that every reachable node can store a setting. Nodes that are down are not
     * checked.
     */
    private StorageCheck storageCheck(Topology topology, Evidence evidence) {
        List<String> there =
                context.spec().nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> evidence.state(node).isPresent())
                        .toList();
        return new StorageCheck(
                context, new Promise(topology.epoch(), journalStore.token()), there);
    }

    private Instant now() {
        return context.clock().instant();
    }
}
