package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.alerts.FollowerWatch;
import io.pgbaton.coordinator.domain.SiteRole;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.journal.SiteBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.operations.alerts.TellingPace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * A site that does not serve: it keeps a copy of what the other one has sealed, by which its pools
 * lead there and its nodes start; fences and restarts its own nodes; and looks whether they are fit
 * to take over.
 */
final class Following {
    private static final Logger LOG = Logger.getLogger(Following.class);
    private static final Duration AGAIN = Duration.ofSeconds(2);
    private static final Duration SLOTS_AGAIN = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(500);

    private final SiteContext site;
    private final OwnRestarts restarts;
    private final ReadinessWatch readiness;
    private FollowerWatch parts;

    Following(SiteContext site, OwnRestarts restarts, ReadinessWatch readiness) {
        this.site = site;
        this.restarts = restarts;
        this.readiness = readiness;
        this.parts = watch(site);
    }

    private static FollowerWatch watch(SiteContext site) {
        return new FollowerWatch(site.decider(), site.recovery(), TellingPace.of(System::nanoTime));
    }

    /** This site follows from now on: alerts that stand are taken over. */
    void begins() {
        parts = watch(site);
    }

    /** What is wrong with pgbaton's own parts at this site. */
    List<Finding> found(Topology followed) {
        return parts.found(followed);
    }

    /** This site has served, or has no topology, and the other one has begun a later epoch. */
    void replaced(SiteRole standing) {
        SiteBook book = site.book().site();
        book.record(record -> record.replaced(standing.theirs()));
        stopWrites(standing.sight());
        Function<SiteSight, Optional<SiteNote.Serving>> sealed =
                sight ->
                        sight.theirs()
                                .filter(
                                        note ->
                                                note.topology().epoch().compareTo(standing.ours())
                                                        > 0);
        sealed.apply(site.looks().await(sight -> sealed.apply(sight).isPresent(), LOOK))
                .ifPresent(
                        note -> {
                            site.book().load();
                            SiteRecord record = book.record().orElse(SiteRecord.NONE);
                            // Its store may be empty, and its nodes down: then only the other site
                            // knows that it has served.
                            if (note.left() != null || !standing.ours().equals(Epoch.NONE)) {
                                record =
                                        record.leaving(
                                                site.spec().nodes().stream()
                                                        .map(ClusterSpec.Node::name)
                                                        .toList(),
                                                left(standing, note));
                            }
                            LOG.warnf(
                                    "follows site=%s epoch=%s",
                                    site.sites().other(), note.topology().epoch());
                            book.follow(note.topology(), record.witnessedBy(Map.of()));
                            site.recovery().tellTopology(note.topology());
                        });
    }

    /**
     * Where the other site's line has nothing of this one's, no timeline here is known to be
     * shared.
     */
    private static SiteRecord.Left left(SiteRole standing, SiteNote.Serving note) {
        Journal open = standing.open();
        return new SiteRecord.Left(
                note.topology().epoch(),
                Objects.requireNonNullElse(note.left(), new Fork(0, Lsn.ZERO, null)),
                open == null || !open.gives());
    }

    /** The other site serves. */
    void round(Topology followed, SiteSight sight) {
        Optional<SiteNote.Serving> note =
                sight.theirs()
                        .filter(
                                theirs ->
                                        theirs.topology().epoch().compareTo(followed.epoch()) >= 0);
        Topology topology = note.map(SiteNote.Serving::topology).orElse(followed);
        SiteBook book = site.book().site();
        boolean later = topology.epoch().compareTo(followed.epoch()) > 0;
        boolean other =
                !Notes.same(topology, followed)
                        || (note.isPresent() && site.book().requests().putBack().isPresent());
        if (later || (other && site.book().open().isEmpty())) {
            book.follow(topology, book.record().orElse(SiteRecord.NONE).withAstray(Map.of()));
            site.recovery().tellTopology(topology);
        }
        Set<String> following = sight.onTheLine(topology);

        note.map(sight::stillAstray)
                .ifPresent(
                        astray -> {
                            book.record(record -> record.withAstray(astray));
                            // A restarted node needs the far primary, and cannot take over
                            // meanwhile.
                            if (sight.of(topology.primary()).isPresent()) {
                                astray.forEach(
                                        (node, cure) ->
                                                sight.of(node)
                                                        .ifPresent(
                                                                look ->
                                                                        restarts.astray(
                                                                                node, cure)));
                            }
                        });
        stopWrites(sight);
        following.forEach(
                node ->
                        site.later(
                                "release " + node,
                                SLOTS_AGAIN,
                                () -> {
                                    try (Session session = site.looks().open(node)) {
                                        SiteSlots.release(session, topology.epoch());
                                    }
                                }));
        if (site.book().open().isEmpty()) {
            parts.look(topology);
        }
        if (readiness.due()) {
            // Nothing is promised by a rehearsal, and the far decider's token is not known here.
            site.later(
                    "fitness",
                    Duration.ZERO,
                    () ->
                            readiness.look(
                                    new Promise(topology.epoch(), Long.MAX_VALUE),
                                    topology.primary()));
        }
    }

    /** A node is fenced in the name of its own promise: this site has no epoch to offer it. */
    private void stopWrites(SiteSight sight) {
        sight.home()
                .forEach(
                        (node, look) -> {
                            if (look.takesWrites()) {
                                site.later(
                                        "fence " + node,
                                        AGAIN,
                                        () ->
                                                new SqlFence(site.recovery().access(look.promise()))
                                                        .fence(node, site.chores()::wanted));
                            } else if (!look.standby()) {
                                restarts.fenced(node);
                            }
                        });
    }
}
