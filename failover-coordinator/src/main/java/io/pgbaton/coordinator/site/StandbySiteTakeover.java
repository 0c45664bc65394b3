package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteChecks;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.journal.SiteStore;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.SiteTaking;
import io.pgbaton.coordinator.recovery.switchover.HandoverDeadline;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The standby site's part of a planned site switchover: requests the active role, waits for the
 * baton, and takes it.
 */
final class StandbySiteTakeover {
    private static final Logger LOG = Logger.getLogger(StandbySiteTakeover.class);

    /**
     * How long to wait for the other site to answer a request, including both sites' waits for a
     * disturbance. This is shorter than the time that the command waits for the switchover to
     * start.
     */
    private static final Duration RESPONSE_TIMEOUT =
            DisturbanceWait.LIMIT.multipliedBy(2).plusSeconds(5);

    /**
     * How long to wait for the baton while clients are paused, in addition to the other site's wait
     * for transactions.
     */
    private static final Duration BATON_TIMEOUT = Duration.ofSeconds(8);

    /**
     * The part of {@link #BATON_TIMEOUT} that is reserved for stopping writes, and for the baton's
     * arrival.
     */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(4);

    /**
     * How long to wait for the old primary to stop. After that the switchover continues, and the
     * other site's nodes will be rewound.
     */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final SiteContext site;
    private final ReadinessWatch readiness;
    private final Function<Topology, List<Finding>> parts;
    private final Timers timers = new Timers(System::nanoTime);
    private final DisturbanceWait disturbance = new DisturbanceWait(System::nanoTime);
    private String asked = "";

    /** This site's checks at the time of the last request to the other site. */
    private List<SwitchoverReport.Check> askedWith = List.of();

    StandbySiteTakeover(
            SiteContext site, ReadinessWatch readiness, Function<Topology, List<Finding>> parts) {
        this.parts = parts;
        this.site = site;
        this.readiness = readiness;
    }

    /**
     * Takes a baton that has arrived, even if no current request asks for it. Returns true if it
     * was taken, and the recovery at this site can begin.
     */
    boolean tryTakeBaton(Topology followed, SiteSnapshot seen) {
        boolean awaits = site.journalStore().openJournal().isPresent();
        SiteSnapshot snapshot =
                awaits
                        ? site.poller()
                                .await(now -> !holders(followed, now).isEmpty(), POLL_INTERVAL)
                        : seen;
        SiteTaking taking = new SiteTaking(site.recovery(), site.journalStore(), site.sites());
        for (Map.Entry<String, Baton> holder : holders(followed, snapshot).entrySet()) {
            Optional<Journal> claimed = taking.claim(holder.getValue(), holder.getKey());
            if (claimed.isPresent()) {

                // Wait for the streams to end: a primary that shuts down first sends all its WAL
                // to its standbys.
                SiteSnapshot still =
                        site.poller()
                                .await(
                                        now ->
                                                now.candidates().values().stream()
                                                        .allMatch(state -> state.slot() == null),
                                        SHUTDOWN_TIMEOUT);
                Set<String> standbys = new TreeSet<>(still.candidates().keySet());
                standbys.add(holder.getKey());
                LOG.infof(
                        "taking over as the active site epoch=%s standbys=%s",
                        claimed.get().epoch(), standbys);
                taking.beginTakeover(claimed.get(), standbys);
                return true;
            }
        }
        return false;
    }

    private Map<String, Baton> holders(Topology followed, SiteSnapshot snapshot) {
        // Ignore a baton if an operator has since forced a later epoch at the other site: this
        // site would only be replaced again.
        Epoch theirs = site.roleInputs(snapshot).otherSiteEpoch();
        Map<String, Baton> holders = new TreeMap<>();
        snapshot.candidates()
                .forEach((node, state) -> {
                    Baton baton = state.baton();
                    if (baton != null
                            && baton.epoch().compareTo(theirs) >= 0
                            && baton.canBeTaken(site.sites(), followed.epoch(), state.promise())) {
                        holders.put(node, baton);
                    }
                });
        return holders;
    }

    /**
     * Runs the pre-flight checks of a request at both sites, and starts the switchover if all pass.
     */
    void checkAndStart(SiteActivationRequest request, Topology followed, SiteSnapshot snapshot) {
        boolean late = timers.track(this, request.id()).compareTo(RESPONSE_TIMEOUT) > 0;
        if (!late && (!readiness.hasCheckedSince(request.id()) || !snapshot.unasked().isEmpty())) {
            return;
        }
        List<SwitchoverReport.Check> checks =
                new ArrayList<>(
                        site.checks(snapshot, followed)
                                .forStandbySite(readiness.lastResult(), parts.apply(followed)));
        boolean sent = asked.equals(request.id());
        if (sent && !askedWith.stream().allMatch(SwitchoverReport.Check::passed)) {
            // The other site was asked for a dry run only, and would not hand over.
            checks = new ArrayList<>(askedWith);
        }
        if (!sent
                && !late
                && SiteChecks.mayPassSoon(checks)
                && disturbance.shouldWait(request.id(), followed.epoch())) {
            return;
        }
        boolean dryRun =
                request.dryRun() || !checks.stream().allMatch(SwitchoverReport.Check::passed);
        if (snapshot.of(followed.primary()).filter(SiteNodeState::acceptsWrites).isEmpty()) {
            site.journalStore().site().answer(request.withChecks(checks));
            return;
        }
        try {
            if (!sent) {
                site.poller().write(followed.primary(), request(request, dryRun, null));
                asked = request.id();
                askedWith = List.copyOf(checks);
            }
            Optional<SiteNote.Answer> answer = answer(request, followed, snapshot);
            if (answer.filter(StandbySiteTakeover::isInterim).isPresent()) {
                if (timers.timeInState(this, request.id())
                                .compareTo(
                                        RESPONSE_TIMEOUT
                                                .plus(HandoverPreparation.CHECKPOINT_TIMEOUT)
                                                .plus(site.spec().drain().waitTimeout()))
                        <= 0) {
                    if (!request.wasStarted()) {
                        site.journalStore().site().answer(request.preparing(answer.get().checks()));
                    }
                    return;
                }
                answer = Optional.empty();
            } else if (answer.isEmpty() && !late) {
                return;
            }
            checks.addAll(
                    0,
                    answer.map(SiteNote.Answer::checks)
                            .orElse(
                                    List.of(
                                            new SwitchoverReport.Check(
                                                    "site " + site.sites().other(),
                                                    false,
                                                    "no failover-coordinator responds at that site; run pgbaton status there"))));
        } catch (NodeException e) {
            checks.add(new SwitchoverReport.Check("link", false, String.valueOf(e.getMessage())));
        }
        SiteActivationRequest checked = request.withChecks(checks);
        site.journalStore().site().answer(checked);
        if (!checked.hasEnded()) {
            begin(checked, followed, snapshot);
        }
    }

    private static boolean isInterim(SiteNote.Answer answer) {
        return answer.checks().stream()
                .anyMatch(check -> check.name().equals(HandoverPreparation.PREPARING));
    }

    private void begin(SiteActivationRequest request, Topology followed, SiteSnapshot snapshot) {
        // Record the servers' start times, because the other site has just responded. If this
        // site later boots with a baton, it has to query the other site again.
        site.journalStore().site().record(snapshot::withStartTimes);
        try (PoolPauses.PauseWatch pools = site.pauses().startWatching();
                Session primary = site.poller().open(followed.primary())) {
            long primaryMillis =
                    HandoverDeadline.readClock(sql -> primary.query(sql, NodePoller.TIMEOUT));
            long readAtNanos = System.nanoTime();
            Journal awaiting =
                    new SiteTaking(site.recovery(), site.journalStore(), site.sites())
                            .openWaitingJournal(
                                    snapshot.newest(),
                                    "to site %s, requested by %s"
                                            .formatted(site.sites().here(), request.author()));
            pools.await(
                    site.spec(),
                    awaiting.epoch(),
                    Deadline.after(site.decider().drainPlan(site.spec()).pause()));
            Duration allowed =
                    maxWait().minus(HANDOVER_TIME).plusNanos(System.nanoTime() - readAtNanos);
            reportPause(primary, request(request, false, primaryMillis + allowed.toMillis()));
        } catch (SwitchoverAborted | NodeException e) {
            giveUp(String.valueOf(e.getMessage()), followed);
        }
    }

    /**
     * A failure does not end the wait for the baton: the note may have been committed, or may still
     * arrive, so the pools must stay paused beyond its deadline.
     */
    private static void reportPause(Session primary, SiteNote.Request paused) {
        try {
            Notes.write(primary, paused, NodePoller.TIMEOUT);
        } catch (NodeException e) {
            LOG.warnf(
                    "the other site may not have been notified that the pools are paused cause=%s",
                    e.getMessage());
        }
    }

    private Duration maxWait() {
        return BATON_TIMEOUT.plus(site.decider().drainPlan(site.spec()).pause());
    }

    /**
     * Aborts the wait for the baton, which resumes the pools, if the other site has refused or the
     * wait has timed out.
     */
    void abortIfRefusedOrLate(Journal open, Topology followed, SiteSnapshot snapshot) {
        String refused =
                site
                        .journalStore()
                        .site()
                        .takeRequest()
                        .flatMap(request -> answer(request, followed, snapshot))
                        .stream()
                        .flatMap(answer -> answer.checks().stream())
                        .filter(check -> !check.passed())
                        .map(SwitchoverReport.Check::detail)
                        .collect(Collectors.joining("; "));
        if (!refused.isEmpty()) {
            giveUp(refused, followed);
        } else if (timers.track(Journal.AWAITING, open.epoch()).compareTo(maxWait()) > 0) {
            giveUp(
                    "site %s did not hand over in time; if it hands over later, this site will still become active"
                            .formatted(site.sites().other()),
                    followed);
        }
    }

    private void giveUp(String why, Topology followed) {
        LOG.warnf("site switchover aborted cause=%s", why);
        site.journalStore()
                .openJournal()
                .ifPresent(open -> site.recovery().publishAborted(open, "given-up", why));
        SiteStore siteStore = site.journalStore().site();
        siteStore.deleteBatonWait();
        siteStore
                .takeRequest()
                .filter(request -> request.state() == SiteActivationRequest.State.RUNNING)
                .ifPresent(request -> {
                    siteStore.answer(request.ended(SiteActivationRequest.State.GIVEN_UP, why));
                    site.runInBackground(
                            "withdraw " + request.id(),
                            Duration.ZERO,
                            () ->
                                    site.poller()
                                            .write(
                                                    followed.primary(),
                                                    request(request, true, null)));
                });
    }

    /**
     * @param deadlineMillis null unless the pools have paused
     */
    private SiteNote.Request request(
            SiteActivationRequest request, boolean dryRun, @Nullable Long deadlineMillis) {
        return new SiteNote.Request(
                request.id(),
                request.author(),
                SiteChecks.declaredNodes(site.spec()),
                dryRun,
                deadlineMillis != null,
                deadlineMillis);
    }

    private static Optional<SiteNote.Answer> answer(
            SiteActivationRequest request, Topology followed, SiteSnapshot snapshot) {
        return snapshot.of(followed.primary())
                .flatMap(state -> state.note(SiteNote.Answer.class))
                .filter(answer -> answer.id().equals(request.id()));
    }
}
