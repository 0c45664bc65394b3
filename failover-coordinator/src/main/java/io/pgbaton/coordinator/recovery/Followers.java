package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.Lineage;
import io.pgbaton.coordinator.domain.WalHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Recovery step 8 for all standbys of a new primary. Standbys that were revoked in this epoch and
 * have not diverged from the primary are repointed. The others are reported, to be rewound or
 * re-cloned.
 */
final class Followers {

    private static final Logger LOG = Logger.getLogger(Followers.class);

    private final NodeAccess access;
    private final QuorumRule rule;
    private final Lineage lineage;
    private final Map<String, String> restoreCommands;
    private final RepointPreparation preparation;
    private final @Nullable Reading rereadHistory;
    private final ReentrantLock readLock = new ReentrantLock();

    /** Reads the primary's WAL history and position again. */
    @FunctionalInterface
    interface Reading {
        Lineage read() throws NodeException;
    }

    /**
     * Creates the step for the primary of the given quorum rule.
     *
     * @param lineage the primary's WAL history, of which each standby's WAL must be a prefix
     */
    Followers(
            NodeAccess access,
            QuorumRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands) {
        this(
                access,
                rule,
                lineage,
                restoreCommands,
                RepointPreparation.onDemand(access, rule),
                null);
    }

    /**
     * Creates the step for a primary that is already running and keeps writing WAL. Its position is
     * read again if a revoked standby turns out to be ahead of the earlier reading.
     */
    static Followers forRunningPrimary(
            NodeAccess access,
            QuorumRule rule,
            Positions primary,
            Map<String, String> restoreCommands)
            throws NodeException {
        return new Followers(
                access,
                rule,
                lineageOfRunningPrimary(primary),
                restoreCommands,
                RepointPreparation.onDemand(access, rule),
                () -> lineageOfRunningPrimary(primary));
    }

    /**
     * Creates the step for the primary of the given quorum rule, when some standbys are already
     * prepared for repointing or are being prepared.
     *
     * @param preparation the preparation of the revoked standbys
     */
    Followers(
            NodeAccess access,
            QuorumRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands,
            RepointPreparation preparation) {
        this(access, rule, lineage, restoreCommands, preparation, null);
    }

    private Followers(
            NodeAccess access,
            QuorumRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands,
            RepointPreparation preparation,
            @Nullable Reading rereadHistory) {
        this.access = access;
        this.rule = rule;
        this.lineage = lineage;
        this.restoreCommands = restoreCommands;
        this.preparation = preparation;
        this.rereadHistory = rereadHistory;
    }

    /**
     * The standbys that now follow the primary, and for each of the others the reason why not.
     *
     * @param diverged the standbys that do not follow because they are proven to have diverged
     */
    record Result(
            SortedSet<String> following,
            SortedMap<String, String> against,
            SortedSet<String> diverged) {
        List<String> toRejoin() {
            return List.copyOf(against.keySet());
        }

        @Override
        public String toString() {
            return "following "
                    + following
                    + (against.isEmpty() ? "" : ", not following " + against);
        }
    }

    /**
     * Returns the WAL history of a promoted node, with which standbys are compared. The old
     * timeline is cut at the actual fork, which is the switch point in the node's timeline history
     * (a torn last record makes the journaled LSN larger), but never past the WAL with which the
     * node was chosen.
     *
     * @param followed whether standbys may already have followed the node on its new timeline
     */
    static Lineage lineageOfPromotedNode(
            Positions positions, int timeline, Fork journaled, boolean followed)
            throws NodeException {
        List<Marker> markers = positions.markers();
        TimelineHistory history = positions.history(timeline);
        return new Lineage(
                new WalHistory(markers, history, journaled.lastCommonLsn(history)),
                followed ? new WalHistory(markers, history, positions.flushLsn()) : null);
    }

    /** Returns the WAL history of a running primary, up to its flush position. */
    static Lineage lineageOfRunningPrimary(Positions positions) throws NodeException {
        List<Marker> markers = positions.markers();
        TimelineHistory history = positions.history();
        return Lineage.of(new WalHistory(markers, history, positions.flushLsn()));
    }

    /** The repointing of standbys that is in progress, with one thread for each. */
    record Sending(Result soFar, List<Thread> threads) {
        /** Waits until every standby is repointed or has failed, and returns the result. */
        Result await() {
            threads.forEach(Followers::join);
            return soFar;
        }
    }

    /**
     * Repoints the standbys that {@code revocation} has revoked and any others that can be revoked
     * now, and waits for the result.
     */
    Result repoint(ParallelRevocation revocation, List<String> nodes, @Nullable String leaveAlone) {
        return startRepoint(revocation, nodes, leaveAlone).await();
    }

    /** Starts the work of {@link #repoint} without waiting for it. */
    Sending startRepoint(
            ParallelRevocation revocation, List<String> nodes, @Nullable String leaveAlone) {
        SortedMap<String, String> against =
                new ConcurrentSkipListMap<>(revocation.failureReasons());
        against.keySet().removeAll(revocation.held());
        List<String> missing =
                nodes.stream()
                        .filter(n -> !revocation.revoked().containsKey(n))
                        .filter(n -> !against.containsKey(n))
                        .filter(n -> !n.equals(leaveAlone))
                        .toList();
        SortedSet<String> following = new ConcurrentSkipListSet<>();
        Result result = new Result(following, against, new ConcurrentSkipListSet<>());
        if (leaveAlone != null
                && nodes.contains(leaveAlone)
                && !revocation.revoked().containsKey(leaveAlone)) {
            against.put(leaveAlone, "was the primary");
        }
        List<Thread> threads = new ArrayList<>();
        for (Standby standby : revocation.revoked().values()) {
            if (nodes.contains(standby.node())) {
                threads.add(start(standby.node(), result, () -> startRepoint(standby)));
            }
        }
        for (String node : missing) {
            threads.add(start(node, result, () -> revokeAndRepoint(node)));
        }
        return new Sending(result, threads);
    }

    @FunctionalInterface
    private interface Work {
        @Nullable NotRepointed run() throws NodeException, NotRevoked;
    }

    private static Thread start(String node, Result result, Work work) {
        return Thread.ofVirtual()
                .name("repoint-" + node)
                .start(() -> {
                    try {
                        NotRepointed objection = work.run();
                        if (objection == null) {
                            result.following().add(node);
                            return;
                        }
                        result.against().put(node, objection.why());
                        if (objection.diverged()) {
                            result.diverged().add(node);
                        }
                    } catch (NodeException | NotRevoked | RuntimeException e) {
                        result.against().put(node, Failures.reason(e, LOG));
                    }
                });
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StepGuard.LeadershipLost("interrupted while repointing");
        }
    }

    /**
     * Returns the primary's WAL history, read again if the primary is still writing and the
     * standby's position is past the earlier reading. Only one thread reads at a time.
     */
    private Lineage lineageCovering(WalPosition position) throws NodeException {
        if (rereadHistory == null || lineage.covers(position)) {
            return lineage;
        }
        readLock.lock();
        try {
            return rereadHistory.read();
        } finally {
            readLock.unlock();
        }
    }

    /**
     * Repoints a revoked standby unless it has diverged. Returns null on success, and otherwise the
     * reason for not repointing it.
     */
    private @Nullable NotRepointed startRepoint(Standby standby) throws NodeException {
        WalPosition position = standby.facts().comparablePosition();
        Lineage line = lineageCovering(position);
        if (!line.contains(position)) {
            return new NotRepointed(
                    "has diverged from " + line + ", and must be rewound or re-cloned",
                    line.covers(position) ? Rejoin.How.REWOUND : null);
        }
        String restore = standby.facts().restoreCommand();
        new Repointing(access)
                .setUpstream(
                        standby.control(),
                        rule,
                        preparation.awaitSavedRestoreCommand(standby),
                        restore != null ? restore : restoreCommands.get(standby.node()));
        return null;
    }

    /**
     * Revokes, compares and repoints a single standby, unless it already follows the primary.
     * Returns null if it follows afterwards, and otherwise the reason why not.
     */
    @Nullable NotRepointed revokeAndRepoint(String node) throws NodeException, NotRevoked {
        return revokeAndRepoint(node, _ -> {});
    }

    /**
     * Repoints a standby like {@link #revokeAndRepoint(String)}, and also reports on a held
     * standby.
     *
     * @param ifHeld receives the result of the comparison if the standby's replay is delayed or
     *     paused
     */
    @Nullable NotRepointed revokeAndRepoint(String node, Consumer<HeldStandby> ifHeld)
            throws NodeException, NotRevoked {
        try (ControlSession control = access.openControl(node)) {
            if (!control.execute("select pg_is_in_recovery()").isTrue()) {
                return NotRepointed.transientReason("is not a standby");
            }
            if (new Repointing(access).isRepointed(control, rule)) {
                return ReplayMode.read(control).pausedOrDelayed()
                        ? sendHeld(control, true, ifHeld)
                        : null;
            }
            try (Standby standby =
                    Revocation.skippingHeldStandby(access).revokeAndDrain(node, control)) {
                return startRepoint(standby);
            } catch (ReplayHeld e) {
                return sendHeld(control, false, ifHeld);
            }
        }
    }

    private @Nullable NotRepointed sendHeld(
            ControlSession control, boolean follows, Consumer<HeldStandby> found)
            throws NodeException {
        HeldFollower.Result result =
                new HeldFollower(access, rule, control)
                        .repointOrPause(
                                this::lineageCovering,
                                follows,
                                restoreCommands.get(control.address().node()));
        found.accept(result.standby());
        return result.objection();
    }
}
