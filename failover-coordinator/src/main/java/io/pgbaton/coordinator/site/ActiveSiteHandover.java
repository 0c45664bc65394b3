package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteChecks;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.recovery.switchover.Handover;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * The active site's part of a planned site switchover: answers the standby site's request, and
 * hands over the active role.
 */
final class ActiveSiteHandover {
    private static final Logger LOG = Logger.getLogger(ActiveSiteHandover.class);

    /**
     * How long an approval of a request stays valid. If the other site's pools have not paused by
     * then, that site has aborted the switchover.
     */
    private static final Duration ANSWER_HOLDS = Duration.ofSeconds(15);

    /**
     * How long the answer to a request waits for the checkpoint. After that, the checkpoint
     * continues in the background.
     */
    private static final Duration CHECKPOINT = Duration.ofSeconds(8);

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
            since.postpone(this, ANSWER_HOLDS);
            writeAnswer(topology, request, checks, agreed);
        }
    }

    private List<SwitchoverReport.Check> checks(
            SiteNote.Request request, Topology topology, SiteSnapshot sight) {
        Judgement judgement =
                Judge.judge(site.spec(), topology, site.decider().evidence().snapshot());
        return site.checks(sight, topology)
                .forActiveSite(request, judgement, site.recovery().restart().unavailableReason());
    }

    /**
     * Writes the answer to a request, optionally after a checkpoint. The checkpoint shortens the
     * primary's shutdown, during which clients wait.
     */
    private void writeAnswer(
            Topology topology,
            SiteNote.Request request,
            List<SwitchoverReport.Check> checks,
            boolean checkpoint) {
        site.runInBackground(
                "answer " + request.id() + request.paused(),
                Duration.ZERO,
                () -> {
                    List<SwitchoverReport.Check> all = new ArrayList<>(checks);
                    try (Session primary = site.looks().open(topology.primary())) {
                        if (!primary.query(
                                        "select pg_has_role('pg_checkpoint', 'usage')",
                                        NodePoller.PATIENCE)
                                .isTrue()) {
                            all.add(
                                    new SwitchoverReport.Check(
                                            SwitchoverReport.UNKNOWN,
                                            true,
                                            "how long %s will take to shut down, because pgbaton may not run CHECKPOINT beforehand; to allow it, run: grant pg_checkpoint to %s"
                                                    .formatted(
                                                            topology.primary(),
                                                            site.spec()
                                                                    .credentials()
                                                                    .control()
                                                                    .user())));
                        } else if (checkpoint) {
                            primary.query("checkpoint", CHECKPOINT);
                        }
                    } catch (NodeException e) {
                        all.add(
                                new SwitchoverReport.Check(
                                        "checkpoint", false, e.getMessage() + "; try again"));
                    }
                    site.looks().write(topology.primary(), new SiteNote.Answer(request.id(), all));
                });
    }

    private void begin(SiteNote.Request request, Topology topology, SiteSnapshot sight) {
        List<SwitchoverReport.Check> checks = checks(request, topology, sight);
        if (!checks.stream().allMatch(SwitchoverReport.Check::passed)) {
            writeAnswer(topology, request, checks, false);
            return;
        }
        LOG.infof("handing over to site=%s author=%s", site.sites().other(), request.author());
        try {
            new Handover(
                            site.recovery().pacedFor(site.decider().evidence().snapshot()),
                            site.book(),
                            site.pauses())
                    .begin(topology, site.sites().other(), request.author());
        } catch (SwitchoverAborted e) {
            writeAnswer(
                    topology,
                    request,
                    List.of(
                            new SwitchoverReport.Check(
                                    "calm", false, String.valueOf(e.getMessage()))),
                    false);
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
