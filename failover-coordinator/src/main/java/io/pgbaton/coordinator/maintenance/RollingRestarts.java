package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.domain.request.RestartRequest.State;
import io.pgbaton.cluster.domain.request.RestartRequest.Step;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.restart.NextStart;
import io.pgbaton.coordinator.domain.restart.RestartCheck;
import io.pgbaton.coordinator.domain.restart.RestartPlan;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Carries out rolling restarts, advancing them in each round. Restarts the standbys one at a time,
 * each only while all others are in sync. Then requests a switchover, after which the old primary
 * is restarted as after any switchover ({@link RejoinRestarts}). A node that does not come back
 * stops the rolling restart. At the start, and again before each node's turn, all remaining nodes
 * must pass the {@link RestartCheck}. If a limit is lowered, the primary is restarted first instead
 * ({@link InPlaceRestart}).
 *
 * <p>Progress is stored in etcd before each action. A successor of the decider continues from
 * there, and restarts the current standby once more.
 */
public final class RollingRestarts {

    private static final Logger LOG = Logger.getLogger(RollingRestarts.class);

    /**
     * How long a node may show no progress before it is a voter again, in addition to the restart
     * command's own timeout.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** How long a request waits for changed parameters to be applied and observed. */
    private static final Duration PARAMETER_WAIT = Duration.ofSeconds(20);

    private static final Duration CHECKPOINT_TIMEOUT = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final InPlaceRestart inPlace;
    private final NodeRestarts restarts;
    private final RemainingNodesCheck remaining;
    private final NodeActivity activity;

    /** When the node whose turn it is was last seen stopping, rejoining, starting or replaying. */
    private Instant progressed = Instant.EPOCH;

    private Lsn replayed = Lsn.ZERO;

    public RollingRestarts(
            RecoveryContext context,
            JournalStore journalStore,
            NodeRestarts restarts,
            NodeActivity activity) {
        this(
                context,
                journalStore,
                restarts,
                activity,
                () ->
                        new NextStartReader(context.dialer(), context.spec(), context.routes())
                                .readAll(journalStore.topology().orElseThrow().primary()));
    }

    RollingRestarts(
            RecoveryContext context,
            JournalStore journalStore,
            NodeRestarts restarts,
            NodeActivity activity,
            Supplier<CompletableFuture<Map<String, NextStart>>> reader) {
        this.context = context;
        this.journalStore = journalStore;
        this.restarts = restarts;
        this.activity = activity;
        this.remaining = new RemainingNodesCheck(reader, context.clock(), this::end);
        this.inPlace = new InPlaceRestart(journalStore.requests(), context);
    }

    /**
     * Advances the current rolling restart, if any. Called while no journal is open and the primary
     * is not judged failed.
     */
    public void advance(Topology topology, Judgement judgement, Evidence evidence) {
        remaining.startRound();
        RestartRequest request = journalStore.requests().restart().orElse(null);
        if (request == null || request.hasEnded()) {
            if (request != null && judgement.verdict() instanceof Verdict.Healthy) {
                inPlace.release();
            }
            return;
        }
        RestartPlan plan = new RestartPlan(context.spec(), topology, evidence);
        if (request.waiting()) {
            begin(request, judgement, plan);
            return;
        }
        RestartStep stop = request.current().orElseThrow();
        Lsn position = plan.replayedWhileBehind(stop.node()).orElse(replayed);
        if (activity.isWorking(stop.node()) || !position.equals(replayed)) {
            progressed = now();
        }
        replayed = position;
        if (stop.step() == Step.WAITS) {
            startNodeWhenReady(request, stop, judgement, plan);
        } else if (stop.moves()) {
            handlePrimary(request, stop, plan);
        } else if (stop.inPlace()) {
            restartInPlace(request, stop, judgement, plan);
        } else {
            restarted(request, stop, plan);
        }
    }

    /**
     * Allows a failover again if a primary that is restarted in place has really failed. Called
     * while the primary is declared failed.
     */
    public void releaseIfPrimaryFailed(Topology topology, Judgement judgement) {
        if (!inPlace.isHolding()) {
            return;
        }
        if (judgement.verdict() instanceof Verdict.Dead
                && activity.isWorking(topology.primary())
                && inPlace.extend()) {
            return;
        }
        Optional<NodeRestarts.Ended> ended =
                journalStore
                        .requests()
                        .restart()
                        .flatMap(request -> restarts.result(need(request, topology.primary())));
        inPlace.failure(judgement.verdict(), ended)
                .ifPresent(why -> {
                    inPlace.release();
                    journalStore
                            .requests()
                            .restart()
                            .filter(request -> !request.hasEnded())
                            .ifPresent(request ->
                                    end(
                                            request,
                                            State.STOPPED,
                                            topology.primary() + " did not come back: " + why));
                });
    }

    private void restartInPlace(
            RestartRequest request, RestartStep stop, Judgement judgement, RestartPlan plan) {
        String node = stop.node();
        if (!node.equals(plan.topology().primary())) {
            end(request, State.STOPPED, "the primary changed to " + plan.topology().primary());
            return;
        }
        // A successor of the decider only waits: a second restart would disconnect clients again.
        if (restarts.isRestarting(node)) {
            inPlace.extend();
            return;
        }
        Optional<NodeRestarts.Ended> ended = restarts.result(need(request, node));
        Optional<String> problem = ended.flatMap(NodeRestarts.Ended::problem);
        if (problem.isPresent()) {
            inPlace.release();
            end(request, State.STOPPED, node + " was not restarted: " + problem.get());
            return;
        }
        Evidence since =
                ended.map(run -> plan.evidence().since(node, run.timeSinceEnd()))
                        .orElse(plan.evidence());
        RestartPlan after = new RestartPlan(plan.spec(), plan.topology(), since);
        if (judgement.verdict() instanceof Verdict.Healthy && after.runsWithNewSettings(stop)) {
            inPlace.release();
        }
        awaitReturn(request, stop, after);
    }

    private void begin(RestartRequest request, Judgement judgement, RestartPlan plan) {
        Optional<String> objection = objection(request);
        if (objection.isPresent()) {
            end(request, State.REFUSED, objection.get());
            return;
        }
        Optional<String> unwell = reasonToWait(judgement, plan);
        if (unwell.isPresent()) {
            if (now().isAfter(request.asked().plus(DisturbanceWait.LIMIT))) {
                end(request, State.REFUSED, unwell.get());
            }
            return;
        }
        if (plan.awaitsParameters(journalStore.notices().parameters())) {
            if (now().isAfter(request.asked().plus(PARAMETER_WAIT))) {
                end(
                        request,
                        State.REFUSED,
                        "spec.parameters has not been applied to the nodes yet; see pgbaton status, and try again");
            }
            return;
        }
        List<RestartStep> stops = plan.stops(request.node());
        if (stops.isEmpty() && !request.dryRun()) {
            end(request, State.DONE, "no setting is pending a restart");
            return;
        }
        Optional<String> bound =
                journalStore.requests().majorUpgrade().flatMap(MajorUpgrade::switchoverBlocker);
        if (bound.isPresent() && stops.stream().anyMatch(RestartStep::moves)) {
            end(request, State.REFUSED, bound.get());
            return;
        }
        remaining
                .run(request, stops, plan)
                .ifPresent(check ->
                        journalStore.requests().storeResult(planned(request, stops, check)));
    }

    private static RestartRequest planned(
            RestartRequest request, List<RestartStep> stops, RestartCheck check) {
        RestartRequest planned =
                request.withPlan(check.inPlace() ? RestartPlan.primaryFirst(stops) : stops);
        return !request.dryRun() || check.unchecked().isEmpty()
                ? planned
                : planned.ended(
                        State.CHECKED,
                        "the libraries and TLS files of %s were not checked; run grants.sql again to allow that"
                                .formatted(String.join(", ", check.unchecked())));
    }

    private Optional<String> objection(RestartRequest request) {
        if (request.expired(now())) {
            return Optional.of("the request expired before a coordinator started it");
        }
        String node = request.node();
        if (node != null && context.spec().node(node).isEmpty()) {
            return Optional.of(node + " is not in the cluster file");
        }
        Optional<String> missing = context.restart().unavailableReason();
        if (missing.isPresent()) {
            return missing;
        }
        return journalStore.requests().holdInForce(now()).map(Hold::describe);
    }

    private static Optional<String> reasonToWait(Judgement judgement, RestartPlan plan) {
        return judgement.verdict() instanceof Verdict.Healthy
                ? plan.reasonToWait()
                : Optional.of(
                        plan.topology().primary()
                                + " is "
                                + judgement.verdict().label()
                                + ": "
                                + judgement.reason());
    }

    /** Starts this node's turn once the primary is healthy and all standbys are in sync. */
    private void startNodeWhenReady(
            RestartRequest request, RestartStep stop, Judgement judgement, RestartPlan plan) {
        if ((stop.moves() || stop.inPlace()) != stop.node().equals(plan.topology().primary())) {
            end(request, State.STOPPED, "the primary changed to " + plan.topology().primary());
            return;
        }
        Optional<String> unwell =
                reasonToWait(judgement, plan)
                        .or(() ->
                                Optional.of(stop.node())
                                        .filter(restarts::isRestarting)
                                        .map(node -> node + " is already being restarted"))
                        .or(() ->
                                journalStore
                                        .requests()
                                        .holdInForce(now())
                                        .filter(_ -> stop.inPlace())
                                        .map(Hold::describe));
        if (unwell.isEmpty()) {
            // The primary is checked when its switchover is requested.
            if (stop.moves() || remaining.run(request, request.stops(), plan).isPresent()) {
                journalStore.requests().storeResult(request.withStep(Step.RESTARTING, now()));
                if (stop.inPlace()) {
                    inPlace.hold(request, stop.node());
                    restarts.startIfDue(
                            need(request, stop.node()),
                            context.restart(),
                            Timers.FOREVER,
                            () -> checkpoint(plan.topology()),
                            _ -> {});
                }
            }
        } else if (now().isAfter(RemainingNodesCheck.lastStep(request).plus(TIMEOUT))) {
            end(request, State.STOPPED, unwell.get());
        }
    }

    /**
     * Writes a checkpoint on the primary, so that clients need not wait for one at its shutdown.
     */
    private void checkpoint(Topology topology) {
        try (Session session =
                context.access(new Promise(topology.epoch(), journalStore.token()))
                        .openUnlocked(topology.primary())) {
            session.query("checkpoint", CHECKPOINT_TIMEOUT);
        } catch (NodeException e) {
            LOG.warnf(
                    "checkpoint before the restart failed node=%s cause=%s",
                    topology.primary(), e.getMessage());
        }
    }

    private void restarted(RestartRequest request, RestartStep stop, RestartPlan plan) {
        if (stop.node().equals(plan.topology().primary())) {
            end(request, State.STOPPED, "the primary changed to " + stop.node());
            return;
        }
        Need need = need(request, stop.node());
        restarts.startIfDue(need, context.restart(), Timers.FOREVER);
        Optional<NodeRestarts.Ended> ended = restarts.result(need);
        if (ended.isEmpty()) {
            return;
        }
        if (ended.get().problem().isPresent()) {
            end(
                    request,
                    State.STOPPED,
                    stop.node() + " was not restarted: " + ended.get().problem().get());
            return;
        }
        Evidence since = plan.evidence().since(stop.node(), ended.get().timeSinceEnd());
        awaitReturn(request, stop, new RestartPlan(plan.spec(), plan.topology(), since));
    }

    /**
     * Handles the primary's turn: requests a switchover, and waits for the old primary to be
     * restarted, as it is after any switchover.
     */
    private void handlePrimary(RestartRequest request, RestartStep stop, RestartPlan plan) {
        Optional<SwitchoverRequest> last = journalStore.requests().switchover();
        boolean own = last.filter(s -> s.id().equals(request.id())).isPresent();
        if (!own && last.filter(s -> !s.hasEnded()).isPresent()) {
            waitOrStop(request, stop, "another switchover was requested by " + last.get().author());
        } else if (!own) {
            String author = request.author() + ", for a restart";
            remaining
                    .run(request, request.stops(), plan)
                    .map(check ->
                            SwitchoverRequest.request(
                                            request.id(),
                                            author,
                                            check.candidate(),
                                            null,
                                            false,
                                            now())
                                    .withForce(request.force()))
                    .ifPresent(journalStore.requests()::storeResult);
        } else if (!last.get().hasEnded()) {
            // The switchover has its own limits.
            progressed = now();
        } else if (last.get().state() != SwitchoverRequest.State.DONE) {
            end(
                    request,
                    State.STOPPED,
                    "the switchover away from "
                            + stop.node()
                            + " ended as "
                            + last.get().state()
                            + ": "
                            + describeFailure(last.get()));
        } else {
            awaitReturn(request, stop, plan);
        }
    }

    private static String describeFailure(SwitchoverRequest switchover) {
        SwitchoverReport report = switchover.report();
        return report == null || report.failedChecks().isEmpty()
                ? String.valueOf(switchover.reason())
                : String.join("; ", SwitchoverReport.details(report.failedChecks()).values());
    }

    private void awaitReturn(RestartRequest request, RestartStep stop, RestartPlan plan) {
        Optional<String> out = plan.incompleteReason(stop);
        if (out.isPresent()) {
            waitOrStop(request, stop, stop.node() + " did not come back: " + out.get());
            return;
        }
        RestartRequest stepped = request.withStep(Step.BACK, now());
        LOG.infof(
                "node back in sync after restart node=%s restart=%s", stop.node(), stepped.state());
        journalStore.requests().storeResult(stepped);
    }

    private void waitOrStop(RestartRequest request, RestartStep stop, String otherwise) {
        Duration bound = TIMEOUT.plus(context.restart().maxDuration());
        Instant since = stop.since() == null ? request.asked() : stop.since();
        if (now().isAfter(since.plus(bound)) && now().isAfter(progressed.plus(bound))) {
            end(request, State.STOPPED, otherwise);
        }
    }

    private Need need(RestartRequest request, String node) {
        return new Need(context.spec().nodeOrThrow(node), Purpose.ROLLING_RESTART, request.id());
    }

    private void end(RestartRequest request, State state, String why) {
        LOG.infof("rolling restart ended state=%s reason=%s", state, why);
        journalStore.requests().storeResult(request.ended(state, why));
    }

    private Instant now() {
        return context.clock().instant();
    }
}
