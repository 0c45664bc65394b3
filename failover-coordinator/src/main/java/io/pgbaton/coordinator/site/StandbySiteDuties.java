package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.domain.site.TakeoverReadiness;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.alerts.FollowerWatch;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteRole;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.journal.SiteStore;
import io.pgbaton.coordinator.parameters.ParameterMaintenance;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.rejoin.ReclonePolicy;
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
final class StandbySiteDuties {
    private static final Logger LOG = Logger.getLogger(StandbySiteDuties.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final SiteContext site;
    private final OwnRestarts restarts;
    private final ReadinessWatch readiness;
    private final ParameterMaintenance parameters;
    private FollowerWatch componentWatch;

    StandbySiteDuties(SiteContext site, OwnRestarts restarts, ReadinessWatch readiness) {
        this.site = site;
        this.restarts = restarts;
        this.readiness = readiness;
        this.parameters =
                new ParameterMaintenance(
                        site.recovery().withDialer(site.decider().dialer()),
                        site.journalStore(),
                        site.tasks(),
                        site.decider().views());
        this.componentWatch = watch(site);
    }

    private static FollowerWatch watch(SiteContext site) {
        return new FollowerWatch(site.decider(), site.recovery(), AlertClock.of(System::nanoTime));
    }

    /**
     * Resets the monitoring of pgbaton's components when this site becomes the standby site. Alerts
     * that are already firing stay open, and the new monitoring resolves them.
     */
    void resetMonitoring() {
        componentWatch = watch(site);
    }

    /** Returns the problems found with pgbaton's own components at this site. */
    List<Finding> findings(Topology followed) {
        return componentWatch.findings(followed);
    }

    /** Returns whether this site could become active now. */
    TakeoverReadiness takeover(Topology followed, SiteSnapshot snapshot) {
        return site.checks(snapshot, followed)
                .takeover(
                        readiness.lastResult(),
                        readiness.lastCheckedAt().orElse(null),
                        findings(followed),
                        site.now());
    }

    /**
     * Stops writes at this site, and makes it the standby site once the other site's topology can
     * be read. Called when the other site has begun a later epoch, and this site was active or has
     * no topology.
     */
    void fenceAndBecomeStandbySite(SiteRole roleInputs) {
        SiteStore siteStore = site.journalStore().site();
        siteStore.record(record -> record.replaced(roleInputs.otherSiteEpoch()));
        stopWrites(roleInputs.snapshot());
        Function<SiteSnapshot, Optional<SiteNote.Serving>> sealed =
                snapshot ->
                        snapshot.otherSiteNote()
                                .filter(note ->
                                        note.topology().epoch().compareTo(roleInputs.ownEpoch())
                                                > 0);
        sealed.apply(
                        site.poller()
                                .await(
                                        snapshot -> sealed.apply(snapshot).isPresent(),
                                        POLL_INTERVAL))
                .ifPresent(note -> {
                    site.journalStore().load();
                    SiteRecord record = siteStore.record().orElse(SiteRecord.NONE);
                    // This site's etcd may be empty and its nodes down. Then only the
                    // other site's note shows that this site was once active.
                    if (note.left() != null || !roleInputs.ownEpoch().equals(Epoch.NONE)) {
                        record =
                                record.withBranchPoint(
                                        site.spec().nodes().stream()
                                                .map(ClusterSpec.Node::name)
                                                .toList(),
                                        divergence(roleInputs, note));
                    }
                    LOG.warnf(
                            "now the standby site, following site=%s epoch=%s",
                            site.sites().other(), note.topology().epoch());
                    siteStore.adoptOtherSitesTopology(
                            note.topology(), record.witnessedBy(Map.of()));
                    site.recovery().publishTopology(note.topology());
                });
    }

    /**
     * Returns where the other site's WAL diverged from this site's. If the other site reports no
     * such fork, timeline 0 is recorded, because no local timeline is known to be shared.
     */
    private static SiteRecord.BranchPoint divergence(SiteRole roleInputs, SiteNote.Serving note) {
        Journal open = roleInputs.open();
        return new SiteRecord.BranchPoint(
                note.topology().epoch(),
                Objects.requireNonNullElse(note.left(), new Fork(0, Lsn.ZERO, null)),
                open == null || !open.handingOverSite());
    }

    /** Runs one round of the standby site's work, while the other site is active. */
    void runRound(Topology followed, SiteSnapshot snapshot) {
        Optional<SiteNote.Serving> note =
                snapshot.otherSiteNote()
                        .filter(theirs ->
                                theirs.topology().epoch().compareTo(followed.epoch()) >= 0);
        Topology topology = note.map(SiteNote.Serving::topology).orElse(followed);
        SiteStore siteStore = site.journalStore().site();
        boolean later = topology.epoch().compareTo(followed.epoch()) > 0;
        boolean other =
                !Notes.equalAsJson(topology, followed)
                        || (note.isPresent()
                                && site.journalStore().requests().staleCopyFlag().isPresent());
        if (later || (other && site.journalStore().openJournal().isEmpty())) {
            siteStore.adoptOtherSitesTopology(
                    topology, siteStore.record().orElse(SiteRecord.NONE).withAstray(Map.of()));
            site.recovery().publishTopology(topology);
        }
        Set<String> following = snapshot.nodesSharingHistory(topology);

        note.map(snapshot::stillDiverged)
                .ifPresent(diverged -> {
                    siteStore.record(record -> record.withAstray(diverged));
                    // Restart nodes only while the remote primary responds: a restarted
                    // node needs it, and cannot take over in the meantime.
                    if (snapshot.of(topology.primary()).isPresent()) {
                        diverged.forEach((node, repair) ->
                                snapshot.of(node)
                                        .ifPresent(state ->
                                                restarts.restartDiverged(
                                                        node,
                                                        repair,
                                                        recloneObjection(node, state))));
                    }
                });
        stopWrites(snapshot);
        following.forEach(node ->
                site.runInBackground(
                        "release " + node,
                        SLOT_CHECK_INTERVAL,
                        () -> {
                            try (Session session = site.poller().open(node)) {
                                SiteSlots.dropOldSlots(session, topology.epoch());
                            }
                        }));
        if (site.journalStore().openJournal().isEmpty()) {
            componentWatch.check(topology);
            // The remote decider's token is unknown here, and setting parameters raises no promise.
            parameters.maintain(new Promise(topology.epoch(), Long.MAX_VALUE));
        }
        if (readiness.due()) {
            // The remote decider's token is unknown here. Using the highest token is safe,
            // because a rehearsal raises no promise.
            site.runInBackground(
                    "fitness",
                    Duration.ZERO,
                    () ->
                            readiness.check(
                                    new Promise(topology.epoch(), Long.MAX_VALUE),
                                    topology.primary()));
        }
    }

    /**
     * Fences the local nodes that accept writes, and restarts those that are already fenced. Each
     * is fenced under its own current promise, because this site has no epoch of its own to use.
     */
    /** A node has followed the primaries of the epochs up to that of its newest marker. */
    private Optional<String> recloneObjection(String node, SiteNodeState state) {
        return new ReclonePolicy(
                        site.recovery().spec(),
                        site.journalStore().epochs().stream()
                                .filter(record ->
                                        record.epoch().compareTo(state.marker().epoch()) > 0)
                                .toList())
                .objection(
                        node,
                        site.journalStore()
                                .site()
                                .record()
                                .flatMap(record -> record.branchPoint(node))
                                .orElse(null),
                        () -> 0);
    }

    private void stopWrites(SiteSnapshot snapshot) {
        snapshot.localNodes()
                .forEach((node, state) -> {
                    if (state.acceptsWrites()) {
                        site.runInBackground(
                                "fence " + node,
                                RETRY_INTERVAL,
                                () ->
                                        new SqlFence(site.recovery().access(state.promise()))
                                                .fence(node, site.tasks()::shouldContinue));
                    } else if (!state.standby()) {
                        restarts.restartFenced(node);
                    }
                });
    }
}
