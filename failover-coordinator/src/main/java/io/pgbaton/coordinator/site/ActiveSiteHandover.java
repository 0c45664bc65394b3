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
    private static final Duration ANSWER_HOLDS = Duration.ofSeconds(15);

    /** How long to wait for the baton to reach the other site. */
    private static final Duration ARRIVAL = Duration.ofMillis(1500);

    /** How long to wait for the other site to take a baton that has arrived. */
    private static final Duration CLAIM = Duration.ofSeconds(8);

    private static final Duration LOOK = Duration.ofMillis(500);

    private final SiteContext site;
    private final OwnRestarts restarts;
    private final Timers since = new Timers(System::nanoTime);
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
    void runRound(Topology topology, SiteSnapshot sight) {
        Optional<SiteNodeState> primary = sight.of(topology.primary());
        SiteNote.Request request =
                primary.flatMap(look -> look.note(SiteNote.Request.class)).orElse(null);
        if (request == null) {
            return;
        }
        boolean known = request.id().equals(answered);
        if (known && preparation != null && preparation.isRunning()) {
            since.postpone(this, approvalHolds());
        }
        if (known && agreed && !since.isDue(this)) {
            site.looks().pollFaster();
            if (request.paused()) {
                agreed = false;
                begin(request, topology, sight);
            }
        } else if (!known
                && !request.paused()
                && primary.flatMap(look -> look.note(SiteNote.Answer.class))
                        .filter(answer -> answer.id().equals(request.id()))
                        .isEmpty()) {
            List<SwitchoverReport.Check> checks = checks(request, topology, sight);
            if (disturbance.wasOvertaken(request.id(), topology.epoch())) {
                checks =
                        List.of(
                                new SwitchoverReport.Check(
                                        "primary", false, DisturbanceWait.OVERTAKEN));
            } else if (SiteChecks.mayPassSoon(checks)
                    && disturbance.shouldWait(request.id(), topology.epoch())) {
                return;
            }
            answered = request.id();
            agreed = !request.dryRun() && checks.stream().allMatch(SwitchoverReport.Check::passed);
            since.postpone(this, approvalHolds());
            preparation = agreed ? new HandoverPreparation(site, topology) : null;
            writeAnswer(topology, request, checks, preparation);
        }
    }

    private Duration approvalHolds() {
        return ANSWER_HOLDS.plus(site.spec().drain().pauseTimeout());
    }

    private List<SwitchoverReport.Check> checks(
            SiteNote.Request request, Topology topology, SiteSnapshot sight) {
        Judgement judgement =
                Judge.judge(site.spec(), topology, site.decider().evidence().snapshot());
        return site.checks(sight, topology)
                .forActiveSite(request, judgement, site.recovery().restart().unavailableReason());
    }

    /** Writes the answer to a request in the background, after the preparation if there is one. */
    private void writeAnswer(
            Topology topology,
            SiteNote.Request request,
            List<SwitchoverReport.Check> checks,
            @Nullable HandoverPreparation first) {
        site.runInBackground(
                "answer " + request.id() + request.paused(),
                Duration.ZERO,
                () -> {
                    Consumer<List<SwitchoverReport.Check>> answer =
                            more -> {
                                try {
                                    site.looks()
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
                            first == null
                                    ? HandoverPreparation.checkPrivilege(site, topology)
                                    : first.run(request.id(), answer));
                });
    }

    private void begin(SiteNote.Request request, Topology topology, SiteSnapshot sight) {
        List<SwitchoverReport.Check> checks = checks(request, topology, sight);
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
            new Handover(paced, site.book(), site.pauses())
                    .begin(topology, site.sites().other(), request.author(), drain);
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
        Duration lasts = since.track(Journal.GIVING, open.epoch());
        Baton baton = new Baton(open.epoch(), site.sites().other());
        Predicate<SiteSnapshot> arrived =
                sight ->
                        sight.remoteNodes().values().stream()
                                .anyMatch(look -> baton.equals(look.baton()));
        Predicate<SiteSnapshot> taken =
                sight -> site.roleInputs(sight).role() != SiteReport.Role.GIVES;
        SiteSnapshot sight = site.looks().await(arrived.or(taken), LOOK);
        boolean there = arrived.test(sight);
        if (there && sight.of(open.oldPrimary()).filter(look -> !look.standby()).isPresent()) {
            restarts.restartFenced(open.oldPrimary());
        }
        if (taken.test(site.looks().await(taken, there ? LOOK : Duration.ZERO))
                || lasts.compareTo(there ? CLAIM : ARRIVAL) < 0) {
            return Map.of();
        }
        return new Handover(site.recovery(), site.book(), site.pauses()).stayActive(open);
    }
}
