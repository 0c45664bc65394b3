package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Baton;
import io.pgbaton.coordinator.domain.NodeLook;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.SiteChecks;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.journal.SiteBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.GivenUp;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.SiteTaking;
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

/** The site that follows asks for the writes, waits for the baton, and takes it. */
final class Taking {
    private static final Logger LOG = Logger.getLogger(Taking.class);

    /** For the other site's answer; less than the command waits for a beginning. */
    private static final Duration ANSWER = Duration.ofSeconds(12);

    /** For the baton, while clients wait. */
    private static final Duration BATON = Duration.ofSeconds(8);

    /** For the old primary to stop. Past it the move goes on, and the nodes there are rewound. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(500);

    private final SiteContext site;
    private final ReadinessWatch readiness;
    private final Function<Topology, List<Finding>> parts;
    private final Since since = new Since(System::nanoTime);
    private String asked = "";

    Taking(SiteContext site, ReadinessWatch readiness, Function<Topology, List<Finding>> parts) {
        this.parts = parts;
        this.site = site;
        this.readiness = readiness;
    }

    /** Takes a baton that has arrived, whoever asked for it; whether its recovery can begin. */
    boolean takes(Topology followed, SiteSight seen) {
        boolean awaits = site.book().open().isPresent();
        SiteSight sight =
                awaits ? site.looks().await(now -> !holders(followed, now).isEmpty(), LOOK) : seen;
        SiteTaking taking = new SiteTaking(site.recovery(), site.book(), site.sites());
        for (Map.Entry<String, Baton> holder : holders(followed, sight).entrySet()) {
            Optional<Journal> claimed = taking.claim(holder.getValue(), holder.getKey());
            if (claimed.isPresent()) {

                // A primary that stops sends its standbys all that it has, and then ends their
                // streams.
                SiteSight still =
                        site.looks()
                                .await(
                                        now ->
                                                now.candidates().values().stream()
                                                        .allMatch(look -> look.slot() == null),
                                        SHUTDOWN);
                Set<String> standbys = new TreeSet<>(still.candidates().keySet());
                standbys.add(holder.getKey());
                LOG.infof("takes the writes epoch=%s by=%s", claimed.get().epoch(), standbys);
                taking.take(claimed.get(), standbys);
                return true;
            }
        }
        return false;
    }

    private Map<String, Baton> holders(Topology followed, SiteSight sight) {
        // After a later epoch there, which a person has forced, this site would only be replaced
        // again.
        Epoch theirs = site.standing(sight).theirs();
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

    /** Has both sites check an order, and begins it where nothing stands against it. */
    void ask(SiteTake order, Topology followed, SiteSight sight) {
        boolean late = since.lasts(this, order.id()).compareTo(ANSWER) > 0;
        if (!late && (!readiness.isNewerThan(order.id()) || !sight.unasked().isEmpty())) {
            return;
        }
        List<SwitchoverReport.Check> checks =
                new ArrayList<>(
                        site.checks(sight, followed)
                                .taking(readiness.now(), parts.apply(followed)));
        boolean dryRun =
                order.dryRun() || !checks.stream().allMatch(SwitchoverReport.Check::passed);
        if (sight.of(followed.primary()).filter(NodeLook::takesWrites).isEmpty()) {
            site.book().site().answer(order.checked(checks));
            return;
        }
        try {
            if (!asked.equals(order.id())) {
                site.looks().write(followed.primary(), request(order, dryRun, false));
                asked = order.id();
            }
            Optional<SiteNote.Answer> answer = answer(order, followed, sight);
            if (answer.isEmpty() && !late) {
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
                                                    "no failover-coordinator answers there; see pgbaton status at that site"))));
        } catch (NodeException e) {
            checks.add(new SwitchoverReport.Check("link", false, String.valueOf(e.getMessage())));
        }
        SiteTake checked = order.checked(checks);
        site.book().site().answer(checked);
        if (!checked.over()) {
            begin(checked, followed, sight);
        }
    }

    private void begin(SiteTake order, Topology followed, SiteSight sight) {
        // The other site has just answered. Where this one boots with a baton, it has to ask again.
        site.book().site().record(sight::witnessing);
        try (PoolPauses.Look pools = site.pauses().look();
                Session primary = site.looks().open(followed.primary())) {
            Journal awaiting =
                    new SiteTaking(site.recovery(), site.book(), site.sites())
                            .await(
                                    sight.newest(),
                                    "to site %s, asked for by %s"
                                            .formatted(site.sites().here(), order.author()));
            pools.await(
                    site.spec(),
                    awaiting.epoch(),
                    Deadline.after(site.recovery().timing().switchover()));
            Notes.write(primary, request(order, false, true), NodeLooks.PATIENCE);
        } catch (GivenUp | NodeException e) {
            giveUp(String.valueOf(e.getMessage()), followed);
        }
    }

    /** While the pools wait, and no baton has come: lets them go on where none will. */
    void awaits(Journal open, Topology followed, SiteSight sight) {
        String refused =
                site.book().site().order().flatMap(order -> answer(order, followed, sight)).stream()
                        .flatMap(answer -> answer.checks().stream())
                        .filter(check -> !check.passed())
                        .map(SwitchoverReport.Check::detail)
                        .collect(Collectors.joining("; "));
        if (!refused.isEmpty()) {
            giveUp(refused, followed);
        } else if (since.lasts(Journal.AWAITING, open.epoch()).compareTo(BATON) > 0) {
            giveUp(
                    "site %s has not handed the writes over in time; if it still does, this site takes them"
                            .formatted(site.sites().other()),
                    followed);
        }
    }

    private void giveUp(String why, Topology followed) {
        LOG.warnf("gave up waiting for the writes cause=%s", why);
        site.book().open().ifPresent(open -> site.recovery().tellAborted(open, "given-up", why));
        SiteBook book = site.book().site();
        book.stopAwaiting();
        book.order()
                .filter(order -> order.state() == SiteTake.State.RUNNING)
                .ifPresent(
                        order -> {
                            book.answer(order.ended(SiteTake.State.GIVEN_UP, why));
                            site.later(
                                    "withdraw " + order.id(),
                                    Duration.ZERO,
                                    () ->
                                            site.looks()
                                                    .write(
                                                            followed.primary(),
                                                            request(order, true, false)));
                        });
    }

    private SiteNote.Request request(SiteTake order, boolean dryRun, boolean paused) {
        return new SiteNote.Request(
                order.id(), order.author(), SiteChecks.declared(site.spec()), dryRun, paused);
    }

    private static Optional<SiteNote.Answer> answer(
            SiteTake order, Topology followed, SiteSight sight) {
        return sight.of(followed.primary())
                .flatMap(look -> look.note(SiteNote.Answer.class))
                .filter(answer -> answer.id().equals(order.id()));
    }
}
