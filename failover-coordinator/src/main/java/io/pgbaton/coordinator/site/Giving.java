package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Baton;
import io.pgbaton.coordinator.domain.Judge;
import io.pgbaton.coordinator.domain.Judgement;
import io.pgbaton.coordinator.domain.NodeLook;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.recovery.GivenUp;
import io.pgbaton.coordinator.recovery.Handover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/** The site that serves answers the other one's request for the writes, and hands them over. */
final class Giving {
    private static final Logger LOG = Logger.getLogger(Giving.class);

    /** The other site's pools pause within this time of an answer, or it was given up there. */
    private static final Duration ANSWER_HOLDS = Duration.ofSeconds(15);

    /** The answer waits no longer for the checkpoint, which goes on. */
    private static final Duration CHECKPOINT = Duration.ofSeconds(8);

    /** For the baton to reach the other site. */
    private static final Duration ARRIVAL = Duration.ofMillis(1500);

    /** For the other site to take a baton that it has. */
    private static final Duration CLAIM = Duration.ofSeconds(8);

    private static final Duration LOOK = Duration.ofMillis(500);

    private final SiteContext site;
    private final OwnRestarts restarts;
    private final Since since = new Since(System::nanoTime);

    /** The request that was answered last in this term. */
    private String answered = "";

    /** Whether that may be begun, once. */
    private boolean agreed;

    Giving(SiteContext site, OwnRestarts restarts) {
        this.site = site;
        this.restarts = restarts;
    }

    /** While no journal is open: answers what is asked, and begins what was agreed. */
    void round(Topology topology, SiteSight sight) {
        Optional<NodeLook> primary = sight.of(topology.primary());
        SiteNote.Request request =
                primary.flatMap(look -> look.note(SiteNote.Request.class)).orElse(null);
        if (request == null) {
            return;
        }
        boolean known = request.id().equals(answered);
        if (known && agreed && !since.isDue(this)) {
            site.looks().hurry();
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
            answered = request.id();
            agreed = !request.dryRun() && checks.stream().allMatch(SwitchoverReport.Check::passed);
            since.postpone(this, ANSWER_HOLDS);
            answer(topology, request, checks, agreed);
        }
    }

    private List<SwitchoverReport.Check> checks(
            SiteNote.Request request, Topology topology, SiteSight sight) {
        Judgement judgement = Judge.judge(site.spec(), topology, site.decider().evidence().now());
        return site.checks(sight, topology)
                .giving(request, judgement, site.recovery().restart().missing());
    }

    /** A checkpoint before leaves the primary little to write when it stops, while clients wait. */
    private void answer(
            Topology topology,
            SiteNote.Request request,
            List<SwitchoverReport.Check> checks,
            boolean checkpoint) {
        site.later(
                "answer " + request.id() + request.paused(),
                Duration.ZERO,
                () -> {
                    List<SwitchoverReport.Check> all = new ArrayList<>(checks);
                    try (Session primary = site.looks().open(topology.primary())) {
                        if (!primary.query(
                                        "select pg_has_role('pg_checkpoint', 'usage')",
                                        NodeLooks.PATIENCE)
                                .isTrue()) {
                            all.add(
                                    new SwitchoverReport.Check(
                                            SwitchoverReport.UNKNOWN,
                                            true,
                                            "how long %s takes to stop, since no checkpoint can be written before: grant pg_checkpoint to %s"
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
                                        "checkpoint", false, e.getMessage() + "; ask again"));
                    }
                    site.looks().write(topology.primary(), new SiteNote.Answer(request.id(), all));
                });
    }

    private void begin(SiteNote.Request request, Topology topology, SiteSight sight) {
        List<SwitchoverReport.Check> checks = checks(request, topology, sight);
        if (!checks.stream().allMatch(SwitchoverReport.Check::passed)) {
            answer(topology, request, checks, false);
            return;
        }
        LOG.infof("handing over to site=%s author=%s", site.sites().other(), request.author());
        try {
            new Handover(site.recovery(), site.book(), site.pauses())
                    .begin(topology, site.sites().other(), request.author());
        } catch (GivenUp e) {
            answer(
                    topology,
                    request,
                    List.of(
                            new SwitchoverReport.Check(
                                    "calm", false, String.valueOf(e.getMessage()))),
                    false);
        }
    }

    /**
     * While the baton may be on its way: stops the old primary once it has arrived, and keeps the
     * writes where nobody takes them.
     *
     * @return the far nodes that keep both sites waiting, and why
     */
    Map<String, String> gives(Journal open) {
        Duration lasts = since.lasts(Journal.GIVING, open.epoch());
        Baton baton = new Baton(open.epoch(), site.sites().other());
        Predicate<SiteSight> arrived =
                sight -> sight.far().values().stream().anyMatch(look -> baton.equals(look.baton()));
        Predicate<SiteSight> taken = sight -> site.standing(sight).role() != SiteReport.Role.GIVES;
        SiteSight sight = site.looks().await(arrived.or(taken), LOOK);
        boolean there = arrived.test(sight);
        if (there && sight.of(open.oldPrimary()).filter(look -> !look.standby()).isPresent()) {
            restarts.fenced(open.oldPrimary());
        }
        if (taken.test(site.looks().await(taken, there ? LOOK : Duration.ZERO))
                || lasts.compareTo(there ? CLAIM : ARRIVAL) < 0) {
            return Map.of();
        }
        return new Handover(site.recovery(), site.book(), site.pauses()).keep(open);
    }
}
