package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Position;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.Line;
import io.pgbaton.coordinator.domain.Lineage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Step 8 for all standbys of a new primary: those revoked in this epoch and on its line are
 * repointed; the rest is named, to be rewound or recloned.
 */
final class Followers {

    private final NodeAccess access;
    private final DurabilityRule rule;
    private final Lineage lineage;
    private final Map<String, String> restoreCommands;
    private final RepointPreparation preparation;
    private final @Nullable Reading further;
    private final ReentrantLock oneReads = new ReentrantLock();

    /** Reads a line once more. */
    @FunctionalInterface
    interface Reading {
        Lineage read() throws NodeException;
    }

    /**
     * For the primary of this rule.
     *
     * @param lineage what each of them must be a prefix of
     */
    Followers(
            NodeAccess access,
            DurabilityRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands) {
        this(access, rule, lineage, restoreCommands, RepointPreparation.later(access, rule), null);
    }

    /**
     * Of a standing primary, which writes on: its line is read again where a standby, once revoked,
     * has more than was read before.
     */
    static Followers ofStanding(
            NodeAccess access,
            DurabilityRule rule,
            Positions primary,
            Map<String, String> restoreCommands)
            throws NodeException {
        return new Followers(
                access,
                rule,
                standing(primary),
                restoreCommands,
                RepointPreparation.later(access, rule),
                () -> standing(primary));
    }

    /**
     * For the primary of this rule, with some standbys readied already, or on the way to it.
     *
     * @param preparation of those that were revoked
     */
    Followers(
            NodeAccess access,
            DurabilityRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands,
            RepointPreparation preparation) {
        this(access, rule, lineage, restoreCommands, preparation, null);
    }

    private Followers(
            NodeAccess access,
            DurabilityRule rule,
            Lineage lineage,
            Map<String, String> restoreCommands,
            RepointPreparation preparation,
            @Nullable Reading further) {
        this.access = access;
        this.rule = rule;
        this.lineage = lineage;
        this.restoreCommands = restoreCommands;
        this.preparation = preparation;
        this.further = further;
    }

    /**
     * Who follows now, and why the others do not.
     *
     * @param offLine those of them that are proven to have left the line
     */
    record Result(
            SortedSet<String> following,
            SortedMap<String, String> against,
            SortedSet<String> offLine) {
        List<String> toRejoin() {
            return List.copyOf(against.keySet());
        }

        @Override
        public String toString() {
            return "following " + following + (against.isEmpty() ? "" : ", not " + against);
        }
    }

    /**
     * A promoted node's line: cut at the true fork, which is the switch point in its history now (a
     * torn last record makes the journaled LSN larger), and never past what it was chosen with.
     *
     * @param followed whether others may have followed it already, on its own timeline
     */
    static Lineage promoted(Positions positions, int timeline, Fork journaled, boolean followed)
            throws NodeException {
        List<Marker> markers = positions.markers();
        TimelineHistory history = positions.history(timeline);
        return new Lineage(
                new Line(markers, history, journaled.sharedWith(history)),
                followed ? new Line(markers, history, positions.flushed()) : null);
    }

    /** A standing primary's line: all that it has flushed. */
    static Lineage standing(Positions positions) throws NodeException {
        List<Marker> markers = positions.markers();
        TimelineHistory history = positions.history();
        return Lineage.of(new Line(markers, history, positions.flushed()));
    }

    /** Nodes that are being sent to the primary, each on a thread of its own. */
    record Sending(Result soFar, List<Thread> threads) {
        /** Who follows, once all have been sent or have failed. */
        Result await() {
            threads.forEach(Followers::join);
            return soFar;
        }
    }

    /** Repoints what was revoked together, and whatever else can be revoked now. */
    Result repoint(ParallelRevocation revocation, List<String> nodes, @Nullable String leaveAlone) {
        return send(revocation, nodes, leaveAlone).await();
    }

    /** Begins to do so. */
    Sending send(ParallelRevocation revocation, List<String> nodes, @Nullable String leaveAlone) {
        SortedMap<String, String> against = new ConcurrentSkipListMap<>(revocation.against());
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
                threads.add(start(standby.node(), result, () -> send(standby)));
            }
        }
        for (String node : missing) {
            threads.add(start(node, result, () -> revokeAndSend(node)));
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
                .start(
                        () -> {
                            try {
                                NotRepointed objection = work.run();
                                if (objection == null) {
                                    result.following().add(node);
                                    return;
                                }
                                result.against().put(node, objection.why());
                                if (objection.offLine()) {
                                    result.offLine().add(node);
                                }
                            } catch (NodeException | NotRevoked | RuntimeException e) {
                                result.against().put(node, String.valueOf(e.getMessage()));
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

    /** The line, read again if this log goes further; by one thread at a time. */
    private Lineage asFarAs(Position log) throws NodeException {
        if (further == null || lineage.covers(log)) {
            return lineage;
        }
        oneReads.lock();
        try {
            return further.read();
        } finally {
            oneReads.unlock();
        }
    }

    /** Null once it is sent there, else what speaks against it. */
    private @Nullable NotRepointed send(Standby standby) throws NodeException {
        Position log = standby.facts().followable();
        Lineage line = asFarAs(log);
        if (!line.holds(log)) {
            return new NotRepointed(
                    "left " + line + ": to be rewound or recloned",
                    line.covers(log) ? Rejoin.How.REWOUND : null);
        }
        String restore = standby.facts().restoreCommand();
        new Repointing(access)
                .send(
                        standby.control(),
                        rule,
                        preparation.kept(standby),
                        restore != null ? restore : restoreCommands.get(standby.node()));
        return null;
    }

    /**
     * One standby on its own: left alone where it follows already, else revoked, compared, sent.
     */
    @Nullable NotRepointed revokeAndSend(String node) throws NodeException, NotRevoked {
        return revokeAndSend(node, _ -> {});
    }

    /**
     * The same.
     *
     * @param ifHeld receives what was found, if the standby's replay is held
     */
    @Nullable NotRepointed revokeAndSend(String node, Consumer<HeldStandby> ifHeld)
            throws NodeException, NotRevoked {
        try (ControlSession control = access.control(node)) {
            if (!control.execute("select pg_is_in_recovery()").isTrue()) {
                return NotRepointed.passing("is not a standby");
            }
            if (new Repointing(access).follows(control, rule)) {
                return ReplayMode.read(control).pausedOrDelayed()
                        ? sendHeld(control, true, ifHeld)
                        : null;
            }
            try (Standby standby = Revocation.sparingHeld(access).with(node, control)) {
                return send(standby);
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
                        .follow(
                                this::asFarAs,
                                follows,
                                restoreCommands.get(control.address().node()));
        found.accept(result.standby());
        return result.objection();
    }
}
