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
 * The work of a site that is not active. Copies the active site's sealed topology to the local
 * etcd, which the local pools use for routing and the local nodes for starting. Also fences and
 * restarts the local nodes, and checks whether they are ready to take over.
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

    /**
     * Resets the monitoring of pgbaton's components when this site becomes the standby site. Alerts
     * that are already firing are taken over.
     */
    void begins() {
        parts = watch(site);
    }

    /** Returns the problems found with pgbaton's own components at this site. */
    List<Finding> found(Topology followed) {
        return parts.found(followed);
    }

    /**
     * Stops writes at this site, and makes it the standby site once the other site's topology can
     * be read. Called when the other site has begun a later epoch, and this site was active or has
     * no topology.
     */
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
                            // This site's etcd may be empty and its nodes down. Then only the
                            // other site's note shows that this site was once active.
                            if (note.left() != null || !standing.ours().equals(Epoch.NONE)) {
                                record =
                                        record.leaving(
                                                site.spec().nodes().stream()
                                                        .map(ClusterSpec.Node::name)
                                                        .toList(),
                                                left(standing, note));
                            }
                            LOG.warnf(
                                    "now the standby site, following site=%s epoch=%s",
                                    site.sites().other(), note.topology().epoch());
                            book.follow(note.topology(), record.witnessedBy(Map.of()));
                            site.recovery().tellTopology(note.topology());
                        });
    }

    /**
     * Returns where the other site's WAL diverged from this site's. If the other site reports no
     * such fork, timeline 0 is recorded, because no local timeline is known to be shared.
     */
    private static SiteRecord.Left left(SiteRole standing, SiteNote.Serving note) {
        Journal open = standing.open();
        return new SiteRecord.Left(
                note.topology().epoch(),
                Objects.requireNonNullElse(note.left(), new Fork(0, Lsn.ZERO, null)),
                open == null || !open.gives());
    }

    /** Runs one round of the standby site's work, while the other site is active. */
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
                            // Restart nodes only while the remote primary responds: a restarted
                            // node needs it, and cannot take over in the meantime.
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
            // The remote decider's token is unknown here. Using the highest token is safe,
            // because a rehearsal raises no promise.
            site.later(
                    "fitness",
                    Duration.ZERO,
                    () ->
                            readiness.look(
                                    new Promise(topology.epoch(), Long.MAX_VALUE),
                                    topology.primary()));
        }
    }

    /**
     * Fences the local nodes that accept writes, and restarts those that are already fenced. Each
     * is fenced under its own current promise, because this site has no epoch of its own to use.
     */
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
