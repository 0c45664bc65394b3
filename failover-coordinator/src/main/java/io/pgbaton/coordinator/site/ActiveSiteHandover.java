package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteChecks;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.Handover;
import io.pgbaton.coordinator.recovery.switchover.HandoverDeadline;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionDrain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The active site's part of a planned site switchover: answers the standby site's request, and
 * hands over the active role.
 */
final class ActiveSiteHandover {
    private static final Logger LOG = Logger.getLogger(ActiveSiteHandover.class);

    /**
     * How long an approval of a request stays valid, in addition to the pause limit. If the other
     * site's pools have not paused by then, that site has aborted the switchover.
     */
    private static final Duration APPROVAL_VALIDITY = Duration.ofSeconds(15);

    /** How long to wait for the baton to reach the other site. */
    private static final Duration ARRIVAL_TIMEOUT = Duration.ofMillis(1500);

    /** How long to wait for the other site to take a baton that has arrived. */
    private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final List<SwitchoverReport.Check> OVERTAKEN =
            List.of(
                    new SwitchoverReport.Check(
                            "primary", false, DisturbanceWait.FAILOVER_MEANWHILE));

    private final SiteContext site;
    private final OwnRestarts restarts;
    private final Timers timers = new Timers(System::nanoTime);
    private final DisturbanceWait disturbance = new DisturbanceWait(System::nanoTime);

    /** The ID of the last request that was answered in this term of the decider. */
    private String answered = "";

    /**
     * Whether the last answered request was approved, and its handover has not yet been started.
     */
    private boolean agreed;

    /** The preparation for the last approved request. */
    private @Nullable HandoverPreparation preparation;

    ActiveSiteHandover(SiteContext site, OwnRestarts restarts) {
        this.site = site;
        this.restarts = restarts;
    }

    /**
     * Answers a new request from the other site, or starts the handover for an approved one. Called
     * while no journal is open.
     */
    void runRound(Topology topology, SiteSnapshot snapshot) {
        Optional<SiteNodeState> primary = snapshot.of(topology.primary());
        SiteNote.Request request =
                primary.flatMap(state -> state.note(SiteNote.Request.class)).orElse(null);
        if (request == null) {
            return;
        }
        boolean known = request.id().equals(answered);
        if (known && preparation != null && preparation.isRunning()) {
            timers.postpone(this, approvalHolds());
        }
        if (known && agreed && !timers.isDue(this)) {
            site.poller().pollFaster();
            if (request.paused()) {
                agreed = false;
                begin(request, topology, snapshot);
            }
        } else if (!known
                && !request.paused()
                && primary.flatMap(state -> state.note(SiteNote.Answer.class))
                        .filter(answer -> answer.id().equals(request.id()))
                        .isEmpty()) {
            List<SwitchoverReport.Check> checks = checks(request, topology, snapshot);
            if (disturbance.wasOvertaken(request.id(), topology.epoch())) {
                checks = OVERTAKEN;
            } else if (SiteChecks.mayPassSoon(checks)
                    && disturbance.shouldWait(request.id(), topology.epoch())) {
                return;
            }
            answered = request.id();
            agreed = !request.dryRun() && checks.stream().allMatch(SwitchoverReport.Check::passed);
            timers.postpone(this, approvalHolds());
            preparation = agreed ? new HandoverPreparation(site, topology) : null;
            writeAnswer(topology, request, checks, preparation);
        }
    }

    private Duration approvalHolds() {
        return APPROVAL_VALIDITY.plus(site.spec().drain().pauseTimeout());
    }

    private List<SwitchoverReport.Check> checks(
            SiteNote.Request request, Topology topology, SiteSnapshot snapshot) {
        Judgement judgement =
                Judge.judge(site.spec(), topology, site.decider().evidence().snapshot());
        return site.checks(snapshot, topology)
                .forActiveSite(request, judgement, site.recovery().restart().unavailableReason());
    }

    /** Writes the answer to a request in the background, after the preparation if there is one. */
    private void writeAnswer(
            Topology topology,
            SiteNote.Request request,
            List<SwitchoverReport.Check> checks,
            @Nullable HandoverPreparation preparation) {
        site.runInBackground(
                "answer " + request.id() + request.paused(),
                Duration.ZERO,
                () -> {
                    Consumer<List<SwitchoverReport.Check>> answer =
                            more -> {
                                try {
                                    site.poller()
                                            .write(
                                                    topology.primary(),
                                                    new SiteNote.Answer(
                                                            request.id(),
                                                            Stream.concat(
                                                                            checks.stream(),
                                                                            more.stream())
                                                                    .toList()));
                                } catch (NodeException e) {
                                    LOG.warnf(
                                            "failed to answer the other site cause=%s",
                                            e.getMessage());
                                }
                            };
                    answer.accept(
                            preparation == null
                                    ? HandoverPreparation.checkPrivilege(site, topology)
                                    : preparation.run(request.id(), answer));
                });
    }

    private void begin(SiteNote.Request request, Topology topology, SiteSnapshot snapshot) {
        // The other site resumes its pools when it learns of a later epoch.
        List<SwitchoverReport.Check> checks =
                preparation != null && preparation.epoch().equals(topology.epoch())
                        ? checks(request, topology, snapshot)
                        : OVERTAKEN;
        if (!checks.stream().allMatch(SwitchoverReport.Check::passed)) {
            writeAnswer(topology, request, checks, null);
            return;
        }
        LOG.infof("handing over to site=%s author=%s", site.sites().other(), request.author());
        try {
            RecoveryContext paced = site.recovery().pacedFor(site.decider().evidence().snapshot());
            TransactionDrain drain =
                    new TransactionDrain(
                            paced,
                            site.decider().drainPlan(site.spec()),
                            preparation == null ? null : preparation.waitedFrom());
            new Handover(paced, site.journalStore(), site.pauses())
                    .begin(
                            topology,
                            site.sites().other(),
                            request.author(),
                            drain,
                            new HandoverDeadline(request.deadlineMillis()));
        } catch (SwitchoverAborted e) {
            writeAnswer(
                    topology,
                    request,
                    List.of(
                            new SwitchoverReport.Check(
                                    "calm", false, String.valueOf(e.getMessage()))),
                    null);
        }
    }

    /**
     * Continues a handover whose baton may have been committed. Stops the old primary once the
     * baton has reached the other site, and tries to keep this site active if the baton is not
     * taken in time.
     *
     * @return the remote nodes that prevent either site from becoming active, with the reasons
     */
    Map<String, String> continueHandover(Journal open) {
        Duration lasts = timers.track(Journal.GIVING, open.epoch());
        Baton baton = new Baton(open.epoch(), site.sites().other());
        Predicate<SiteSnapshot> arrived =
                snapshot ->
                        snapshot.remoteNodes().values().stream()
                                .anyMatch(state -> baton.equals(state.baton()));
        Predicate<SiteSnapshot> taken =
                snapshot -> site.roleInputs(snapshot).role() != SiteReport.Role.GIVES;
        SiteSnapshot snapshot = site.poller().await(arrived.or(taken), POLL_INTERVAL);
        boolean there = arrived.test(snapshot);
        if (there && snapshot.of(open.oldPrimary()).filter(state -> !state.standby()).isPresent()) {
            restarts.restartFenced(open.oldPrimary());
        }
        if (taken.test(site.poller().await(taken, there ? POLL_INTERVAL : Duration.ZERO))
                || lasts.compareTo(there ? CLAIM_TIMEOUT : ARRIVAL_TIMEOUT) < 0) {
            return Map.of();
        }
        return new Handover(site.recovery(), site.journalStore(), site.pauses()).stayActive(open);
    }
}
