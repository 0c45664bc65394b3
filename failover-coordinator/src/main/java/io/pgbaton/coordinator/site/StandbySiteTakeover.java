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
    private static final Duration ANSWER = DisturbanceWait.LIMIT.multipliedBy(2).plusSeconds(5);

    /**
     * How long to wait for the baton while clients are paused, in addition to the other site's wait
     * for transactions.
     */
    private static final Duration BATON = Duration.ofSeconds(8);

    /**
     * How long to wait for the old primary to stop. After that the switchover continues, and the
     * other site's nodes will be rewound.
     */
    private static final Duration SHUTDOWN = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(500);

    private final SiteContext site;
    private final ReadinessWatch readiness;
    private final Function<Topology, List<Finding>> parts;
    private final Timers since = new Timers(System::nanoTime);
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
        boolean awaits = site.book().openJournal().isPresent();
        SiteSnapshot sight =
                awaits ? site.looks().await(now -> !holders(followed, now).isEmpty(), LOOK) : seen;
        SiteTaking taking = new SiteTaking(site.recovery(), site.book(), site.sites());
        for (Map.Entry<String, Baton> holder : holders(followed, sight).entrySet()) {
            Optional<Journal> claimed = taking.claim(holder.getValue(), holder.getKey());
            if (claimed.isPresent()) {

                // Wait for the streams to end: a primary that shuts down first sends all its WAL
                // to its standbys.
                SiteSnapshot still =
                        site.looks()
                                .await(
                                        now ->
                                                now.candidates().values().stream()
                                                        .allMatch(look -> look.slot() == null),
                                        SHUTDOWN);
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

    private Map<String, Baton> holders(Topology followed, SiteSnapshot sight) {
        // Ignore a baton if an operator has since forced a later epoch at the other site: this
        // site would only be replaced again.
        Epoch theirs = site.roleInputs(sight).otherSiteEpoch();
        Map<String, Baton> holders = new TreeMap<>();
        sight.candidates()
                .forEach(
                        (node, look) -> {
                            Baton baton = look.baton();
                            if (baton != null
                                    && baton.epoch().compareTo(theirs) >= 0
                                    && baton.canBeTaken(
                                            site.sites(), followed.epoch(), look.promise())) {
                                holders.put(node, baton);
                            }
                        });
        return holders;
    }

    /**
     * Runs the pre-flight checks of a request at both sites, and starts the switchover if all pass.
     */
    void checkAndStart(SiteActivationRequest order, Topology followed, SiteSnapshot sight) {
        boolean late = since.track(this, order.id()).compareTo(ANSWER) > 0;
        if (!late && (!readiness.hasCheckedSince(order.id()) || !sight.unasked().isEmpty())) {
            return;
        }
        List<SwitchoverReport.Check> checks =
                new ArrayList<>(
                        site.checks(sight, followed)
                                .forStandbySite(readiness.lastResult(), parts.apply(followed)));
        boolean sent = asked.equals(order.id());
        if (sent && !askedWith.stream().allMatch(SwitchoverReport.Check::passed)) {
            // The other site was asked for a dry run only, and would not hand over.
            checks = new ArrayList<>(askedWith);
        }
        if (!sent
                && !late
                && SiteChecks.mayPassSoon(checks)
                && disturbance.shouldWait(order.id(), followed.epoch())) {
            return;
        }
        boolean dryRun =
                order.dryRun() || !checks.stream().allMatch(SwitchoverReport.Check::passed);
        if (sight.of(followed.primary()).filter(SiteNodeState::acceptsWrites).isEmpty()) {
            site.book().site().answer(order.withChecks(checks));
            return;
        }
        try {
            if (!sent) {
                site.looks().write(followed.primary(), request(order, dryRun, false));
                asked = order.id();
                askedWith = List.copyOf(checks);
            }
            Optional<SiteNote.Answer> answer = answer(order, followed, sight);
            if (answer.filter(StandbySiteTakeover::isInterim).isPresent()) {
                if (since.timeInState(this, order.id())
                                .compareTo(
                                        ANSWER.plus(HandoverPreparation.CHECKPOINT)
                                                .plus(site.spec().drain().waitTimeout()))
                        <= 0) {
                    if (!order.wasStarted()) {
                        site.book().site().answer(order.preparing(answer.get().checks()));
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
        SiteActivationRequest checked = order.withChecks(checks);
        site.book().site().answer(checked);
        if (!checked.hasEnded()) {
            begin(checked, followed, sight);
        }
    }

    private static boolean isInterim(SiteNote.Answer answer) {
        return answer.checks().stream()
                .anyMatch(check -> check.name().equals(HandoverPreparation.PREPARING));
    }

    private void begin(SiteActivationRequest order, Topology followed, SiteSnapshot sight) {
        // Record the servers' start times, because the other site has just responded. If this
        // site later boots with a baton, it has to query the other site again.
        site.book().site().record(sight::withStartTimes);
        try (PoolPauses.PauseWatch pools = site.pauses().startWatching();
                Session primary = site.looks().open(followed.primary())) {
            Journal awaiting =
                    new SiteTaking(site.recovery(), site.book(), site.sites())
                            .openWaitingJournal(
                                    sight.newest(),
                                    "to site %s, requested by %s"
                                            .formatted(site.sites().here(), order.author()));
            pools.await(
                    site.spec(),
                    awaiting.epoch(),
                    Deadline.after(site.decider().drainPlan(site.spec()).pause()));
            Notes.write(primary, request(order, false, true), NodePoller.PATIENCE);
        } catch (SwitchoverAborted | NodeException e) {
            giveUp(String.valueOf(e.getMessage()), followed);
        }
    }

    /**
     * Aborts the wait for the baton, which resumes the pools, if the other site has refused or the
     * wait has timed out.
     */
    void abortIfRefusedOrLate(Journal open, Topology followed, SiteSnapshot sight) {
        String refused =
                site
                        .book()
                        .site()
                        .takeRequest()
                        .flatMap(order -> answer(order, followed, sight))
                        .stream()
                        .flatMap(answer -> answer.checks().stream())
                        .filter(check -> !check.passed())
                        .map(SwitchoverReport.Check::detail)
                        .collect(Collectors.joining("; "));
        if (!refused.isEmpty()) {
            giveUp(refused, followed);
        } else if (since.track(Journal.AWAITING, open.epoch())
                        .compareTo(BATON.plus(site.decider().drainPlan(site.spec()).pause()))
                > 0) {
            giveUp(
                    "site %s did not hand over in time; if it hands over later, this site will still become active"
                            .formatted(site.sites().other()),
                    followed);
        }
    }

    private void giveUp(String why, Topology followed) {
        LOG.warnf("site switchover aborted cause=%s", why);
        site.book()
                .openJournal()
                .ifPresent(open -> site.recovery().tellAborted(open, "given-up", why));
        SiteStore book = site.book().site();
        book.deleteBatonWait();
        book.takeRequest()
                .filter(order -> order.state() == SiteActivationRequest.State.RUNNING)
                .ifPresent(
                        order -> {
                            book.answer(order.ended(SiteActivationRequest.State.GIVEN_UP, why));
                            site.runInBackground(
                                    "withdraw " + order.id(),
                                    Duration.ZERO,
                                    () ->
                                            site.looks()
                                                    .write(
                                                            followed.primary(),
                                                            request(order, true, false)));
                        });
    }

    private SiteNote.Request request(SiteActivationRequest order, boolean dryRun, boolean paused) {
        return new SiteNote.Request(
                order.id(), order.author(), SiteChecks.declaredNodes(site.spec()), dryRun, paused);
    }

    private static Optional<SiteNote.Answer> answer(
            SiteActivationRequest order, Topology followed, SiteSnapshot sight) {
        return sight.of(followed.primary())
                .flatMap(look -> look.note(SiteNote.Answer.class))
                .filter(answer -> answer.id().equals(order.id()));
    }
}
