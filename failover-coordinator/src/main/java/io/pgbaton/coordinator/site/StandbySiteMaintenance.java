package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.SqlFence;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Routine maintenance that the active site performs for the standby site, all of it outside the
 * decider's thread. Publishes the sealed topology, retains WAL, fences remote nodes that accept
 * writes, and repoints remote standbys to the primary (I13).
 */
final class StandbySiteMaintenance {
    private static final Logger LOG = Logger.getLogger(StandbySiteMaintenance.class);
    private static final Duration NOTE_INTERVAL = Duration.ofMillis(200);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration REPOINT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final SiteContext site;
    private final DivergedNodes diverged = new DivergedNodes(System::nanoTime);

    private final Map<String, String> logged = new ConcurrentHashMap<>();

    StandbySiteMaintenance(SiteContext site) {
        this.site = site;
    }

    /** Runs one round of maintenance. Called while no journal is open. */
    void runRound(Topology topology, SiteSnapshot snapshot) {
        diverged.forgetOutdated(
                topology.epoch(), node -> snapshot.of(node).map(SiteNodeState::replayed));
        NodeAccess access =
                site.recovery().access(new Promise(topology.epoch(), site.journalStore().token()));
        boolean reported = writeNoteIfOutdated(topology, snapshot, access);
        snapshot.remoteNodes()
                .forEach((node, state) -> {
                    if (state.acceptsWrites()) {
                        site.runInBackground(
                                "fence " + node,
                                RETRY_INTERVAL,
                                () ->
                                        new SqlFence(access)
                                                .fence(node, site.tasks()::shouldContinue));
                    }
                });
        List<String> notFollowing =
                snapshot.remoteNodes().entrySet().stream()
                        .filter(node ->
                                node.getValue().standby()
                                        && !node.getValue()
                                                .follows(topology.epoch(), node.getKey()))
                        .map(Map.Entry::getKey)
                        .filter(diverged::isRepairDue)
                        .toList();
        if (!notFollowing.isEmpty()) {
            // Repoint one standby at a time: each needs the primary's lock briefly, and never
            // takes it from another session.
            site.runInBackground(
                    "send",
                    REPOINT_INTERVAL,
                    () ->
                            notFollowing.forEach(node ->
                                    send(
                                            access,
                                            topology,
                                            node,
                                            snapshot.of(node).orElseThrow().replayed())));
        }
        Lsn needed = oldestNeededLsn(topology, snapshot);
        snapshot.localNodes()
                .keySet()
                .forEach(node ->
                        site.runInBackground(
                                "slots " + node,
                                SLOT_CHECK_INTERVAL,
                                () -> {
                                    try (Session session = site.poller().open(node)) {
                                        SiteSlots.retainWal(session, needed);
                                        if (reported && node.equals(topology.primary())) {
                                            SiteSlots.recreateRemoteSlots(
                                                    session,
                                                    topology.epoch(),
                                                    site.spec().remoteNodes());
                                        }
                                    }
                                }));
    }

    /**
     * Returns the oldest LSN that a remote node may still request, or zero unless all remote nodes
     * follow the primary.
     */
    private Lsn oldestNeededLsn(Topology topology, SiteSnapshot snapshot) {
        return site.spec().remoteNodes().stream()
                .map(node ->
                        snapshot.of(node.name())
                                .filter(state -> state.follows(topology.epoch(), node.name()))
                                .map(SiteNodeState::replayed)
                                .orElse(Lsn.ZERO))
                .min(Comparator.naturalOrder())
                .orElse(Lsn.ZERO);
    }

    /**
     * Starts writing the note that describes this site's topology on the primary, if the note is
     * outdated. Returns true if no write is needed, or if the primary does not respond.
     */
    private boolean writeNoteIfOutdated(
            Topology topology, SiteSnapshot snapshot, NodeAccess access) {
        Map<String, Rejoin.How> repairs = diverged.repairs();
        Optional<SiteNodeState> primary = snapshot.of(topology.primary());
        Optional<SiteNote.Serving> reported =
                primary.flatMap(state -> state.note(SiteNote.Serving.class));
        if (primary.isEmpty()
                || reported.filter(note ->
                                note.astray().equals(repairs)
                                        && Notes.equalAsJson(note.topology(), topology))
                        .isPresent()) {
            return true;
        }
        site.runInBackground(
                "note",
                NOTE_INTERVAL,
                () -> {
                    try (Session session = site.poller().open(topology.primary())) {
                        if (reported.isEmpty()) {
                            session.query(Notes.TABLES, NodePoller.TIMEOUT);
                        }
                        Notes.write(
                                session,
                                new SiteNote.Serving(
                                        topology, repairs, findFork(session, topology, access)),
                                NodePoller.TIMEOUT);
                        SiteSlots.recreateRemoteSlots(
                                session, topology.epoch(), site.spec().remoteNodes());
                    }
                });
        return false;
    }

    /**
     * Returns the fork at which this site's WAL diverged from the other site's, or null if there is
     * none. This is the first timeline switch after the other site's newest marker: the promotion
     * that made this site active, or an earlier one.
     */
    private @Nullable Fork findFork(Session primary, Topology topology, NodeAccess access)
            throws NodeException {
        String marked =
                primary.query(
                                "select max(lsn)::text from pgbaton.epoch where node in "
                                        + Sql.literals(
                                                site.spec().remoteNodes().stream()
                                                        .map(ClusterSpec.Node::name)
                                                        .toList()),
                                NodePoller.TIMEOUT)
                        .single();
        if (marked == null || topology.timeline() == 1) {
            return null;
        }
        try (Session replication = access.openReplication(topology.primary())) {
            Rows file =
                    replication.query(
                            "TIMELINE_HISTORY " + topology.timeline(), NodePoller.TIMEOUT);
            return TimelineHistory.parse(topology.timeline(), file.text(0, "content"))
                    .switches()
                    .stream()
                    .filter(change -> change.at().compareTo(Lsn.parse(marked)) > 0)
                    .findFirst()
                    .map(change -> new Fork(change.timeline(), change.at(), change.at()))
                    .orElse(null);
        }
    }

    private void send(NodeAccess access, Topology topology, String node, Lsn at) {
        NotRepointed objection = new FollowerRepair(access, topology).repair(node);
        if (objection == null && needsRemovedWal(node, topology.primary())) {
            objection =
                    new NotRepointed(
                            "needs WAL that " + topology.primary() + " does not have",
                            Rejoin.How.RECLONED);
        }
        if (objection != null && objection.requiredRepair() != null) {
            diverged.add(node, topology.epoch(), objection.requiredRepair(), at);
        }
        String outcome = objection == null ? "repointed to " + topology.primary() : objection.why();
        if (!outcome.equals(logged.put(node, outcome))) {
            LOG.infof("repair of remote standby node=%s result=%s", node, outcome);
        }
    }

    /**
     * Returns whether a remote standby needs WAL that the primary no longer has. Returns false if
     * the check fails, so that no node is re-cloned without proof.
     */
    private boolean needsRemovedWal(String node, String primary) {
        try (Session standby = site.poller().open(node);
                Session source = site.poller().open(primary)) {
            return SiteSlots.needsRemovedWal(standby, source);
        } catch (NodeException e) {
            LOG.debugf("failed to check for missing WAL node=%s cause=%s", node, e.getMessage());
            return false;
        }
    }
}
