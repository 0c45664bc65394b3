package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.InactiveSideFile;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.DisturbanceWait;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionDrain;
import io.pgbaton.coordinator.recovery.switchover.TransactionWait;
import io.pgbaton.operations.upgrade.RowComparison;
import io.pgbaton.operations.upgrade.SideDatabases;
import io.pgbaton.operations.upgrade.SideReplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a request for a major version upgrade (docs/design/failover.md, "Another major
 * version"). While the inactive side is being built or is replicating, the active side is managed
 * as usual: all long-running work happens outside the decider's thread.
 */
public final class MajorUpgrades {

    private static final Logger LOG = Logger.getLogger(MajorUpgrades.class);

    private static final Duration AGAIN = Duration.ofSeconds(1);

    /**
     * The statement timeout for upgrade work. It is long because creating a logical slot waits for
     * the running transactions.
     */
    private static final Duration WORK = Duration.ofMinutes(5);

    private static final Duration REST = Duration.ofSeconds(10);

    private static final Duration GUARD = Duration.ofSeconds(30);

    /**
     * The interval at which rows that were not found equal are compared again, which also takes a
     * long time.
     */
    private static final Duration ALL_AGAIN = Duration.ofMinutes(10);

    private static final Duration COMPARING = Duration.ofMinutes(1);

    /**
     * The part of the final row comparison that may be spent rechecking rows already found equal.
     * It is short because a switchback may be urgent.
     */
    private static final Duration ONCE_MORE = Duration.ofSeconds(15);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore book;
    private final PoolPauses pauses;
    private final Timers since;
    private final InactiveSideWatch watch;
    private final InactiveSideNodes nodes;
    private @Nullable Work work;
    private @Nullable TransactionWait wait;
    private final DisturbanceWait disturbance;

    /** The number of requests to switch sides that have ended in this term. */
    private int switches;

    /**
     * The ID of the upgrade whose slots and other objects have been removed from the active side. A
     * successor of the decider repeats the cleanup.
     */
    private volatile @Nullable String tidied;

    /**
     * The ID of the upgrade for which the new side's indexes are known to match its collation
     * versions.
     */
    private volatile @Nullable String sorted;

    /** Whether a switchover or switchback between the sides is currently requested. */
    private volatile boolean asked;

    /** Whether the rows have been compared for the currently requested switchover or switchback. */
    private volatile boolean compared;

    /**
     * A task that runs outside the decider's thread, with the upgrade's record at its start and the
     * record that it produces.
     */
    private record Work(String name, MajorUpgrade began, CompletableFuture<MajorUpgrade> result) {}

    /** Work on the databases that returns the upgrade's updated record. */
    @FunctionalInterface
    private interface Task {
        MajorUpgrade run() throws NodeException;
    }

    /** A comparison of the rows on both sides. */
    @FunctionalInterface
    private interface Comparing {
        void with(RowComparison proof) throws NodeException;
    }

    /**
     * @param nanos a monotonic clock
     */
    public MajorUpgrades(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore book,
            PoolPauses pauses,
            LongSupplier nanos) {
        this.decider = decider;
        this.context = context;
        this.book = book;
        this.pauses = pauses;
        this.since = new Timers(nanos);
        this.disturbance = new DisturbanceWait(nanos);
        this.watch = new InactiveSideWatch(decider, context, since);
        this.nodes =
                new InactiveSideNodes(
                        since,
                        decider::restartOf,
                        task -> Thread.ofVirtual().name("upgrade-restart").start(task));
    }

    /**
     * Performs the next step of the upgrade. Called while the primary is serving clients.
     *
     * @return the outcome of a switchover or switchback between the sides, if one ran
     */
    public Optional<Outcome> advance(Topology topology) {
        MajorUpgrade order = book.requests().majorUpgrade().orElse(null);
        if (order == null || order.hasEnded() || !since.claimIfDue(this, AGAIN)) {
            return Optional.empty();
        }
        book.load();
        order = book.requests().majorUpgrade().orElse(order);
        if (order.state() == State.REMOVING) {
            watch.clearAlert();
            removeInactiveSide(order, topology);
            return Optional.empty();
        }
        if (order.state() != State.LOST && !order.publisher().equals(topology.primary())) {
            recordInactiveSideLost(order, topology);
            return Optional.empty();
        }
        ClusterSpec other = ClusterSpecReader.readStored(order.file());
        MajorUpgrade seen = order;
        asked = order.state() == State.ASKED;
        compared &= asked;
        wait = asked ? wait : null;
        switch (order.state()) {
            case BUILDING -> build(order, other);
            case EXCHANGED -> {
                watch.alertIfBuildStuck(order, List.of());
                startTask(
                        order,
                        "turn",
                        () ->
                                MajorUpgrade.allowsSwitchback(seen.from())
                                        ? reverseReplication(seen, other)
                                        : endReplication(seen));
            }
            case ASKED -> {
                // Wait for the background task: it could put the inactive side back into
                // follower mode while that side is becoming active.
                if (busy()) {
                    return Optional.empty();
                }
                if (!compared) {
                    startTask(order, "compare", () -> compareRows(seen, other));
                    return Optional.empty();
                }
                return exchange(syncClusterFile(order), topology);
            }
            case FOLLOWING -> startTask(order, "watch", () -> checkReplication(seen, other));
            case LOST, REMOVING, OVER -> {}
        }
        return Optional.empty();
    }

    private MajorUpgrade order() {
        return book.requests().majorUpgrade().orElseThrow();
    }

    /**
     * Records that the inactive side has become unusable, because the slots that it read were on
     * the previous primary.
     */
    private void recordInactiveSideLost(MajorUpgrade order, Topology topology) {
        watch.clearAlert();
        answer(
                order.withInactiveSideLost(
                        "%s replaced %s as the primary, but the inactive side can replicate only from the old primary"
                                .formatted(topology.primary(), order.publisher())));
    }

    private void build(MajorUpgrade order, ClusterSpec other) {
        Map<String, UpgradeProgress> told = book.requests().upgradeProgress(order);
        watch.alertIfBuildStuck(order, told.values());
        String waits = nodes.restartAndDescribePending(order, other, told, Step.READY);
        UpgradeProgress first = told.get(order.first());
        String copy = first == null ? null : first.copy();
        if (first != null
                && copy != null
                && first.step() == Step.COPIED
                && !copy.equals(order.copy())) {
            startTask(order, "slots " + copy, () -> published(order, copy));
        } else if (waits.isEmpty()) {
            startTask(order, "subscribe", () -> subscribed(order, other));
        } else {
            say(order, waits);
        }
    }

    private MajorUpgrade published(MajorUpgrade order, String copy) throws NodeException {
        try (SideDatabases serving = open(context.spec(), order.publisher())) {
            // Record the catalogs first: changes made after the slots are created are not in the
            // copy.
            serving.comparison().recordCatalogBaseline();
            serving.comparison().discardRowResults();
            Lsn since = serving.replication().recreatePublicationAndSlots(SideReplication.FORTH);
            // Write to the WAL, or on an idle cluster the copy would keep waiting for the next
            // record.
            serving.marks().write(context.clock().millis());
            return order.withCopySlots(copy, since);
        }
    }

    private MajorUpgrade subscribed(MajorUpgrade order, ClusterSpec other) throws NodeException {
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            side.replication().requireCapacity();
            serving.replication().dropCopySlot();
            side.maintenance().truncateControlTables();
            side.maintenance().updateRoles(order.from(), other.credentials());
            side.replication().dropPublicationAndSlots(SideReplication.FORTH);
            if (!order.id().equals(sorted)) {
                side.maintenance().reindexForCollations(serving);
                side.maintenance().analyze();
                sorted = order.id();
            }
            side.comparison().recordCatalogBaseline();
            side.replication()
                    .createSubscriptions(
                            SideReplication.FORTH,
                            context.spec(),
                            order.publisher(),
                            Objects.requireNonNull(order.end()));
            side.writeGuard().makeInactive(SideReplication.BACK);
            return order.withState(State.FOLLOWING, null);
        }
    }

    /**
     * Reverses the replication after a switch: the previously active side subscribes to the now
     * active one, and the replication in the old direction is removed.
     */
    private MajorUpgrade reverseReplication(MajorUpgrade order, ClusterSpec other)
            throws NodeException {
        String there = order.moved() ? SideReplication.FORTH : SideReplication.BACK;
        String back = order.moved() ? SideReplication.BACK : SideReplication.FORTH;
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            serving.replication().dropSubscriptions(there);
            side.replication().dropPublicationAndSlots(there);
            side.replication()
                    .createSubscriptions(
                            back,
                            context.spec(),
                            order.publisher(),
                            Objects.requireNonNull(order.end()));
            side.writeGuard().makeInactive(there);
            serving.comparison().discardRowResults();
            return order.withState(State.FOLLOWING, order.answer());
        }
    }

    /**
     * Ends the replication after a one-way switchover, so that the new primary retains no WAL for
     * the old side. The old side stays fenced, and need not be reachable.
     */
    private MajorUpgrade endReplication(MajorUpgrade order) throws NodeException {
        try (SideDatabases serving = open(context.spec(), order.publisher())) {
            serving.replication().dropSubscriptions(SideReplication.FORTH);
            serving.replication().dropPublicationAndSlots(SideReplication.BACK);
        }
        return order.withState(
                State.LOST,
                "this upgrade is one-way; to delete the old data, run pgbaton major-upgrade finish");
    }

    /**
     * Checks that the inactive side is replicating. Also periodically ensures that only replication
     * writes to that side, and compares the rows of both sides.
     */
    private MajorUpgrade checkReplication(MajorUpgrade order, ClusterSpec other)
            throws NodeException {
        MajorUpgrade next = watch.check(order);
        if (watch.hadApplyError()) {
            if (since.claimIfDue("anew", GUARD)) {
                try (SideDatabases serving = open(context.spec(), order.publisher())) {
                    serving.comparison().discardRowResults();
                }
            }
        } else if (next.state() == State.FOLLOWING && since.claimIfDue("guard", GUARD)) {
            // Limit the comparison: on a large cluster it takes hours, and replication must be
            // checked throughout.
            Deadline deadline = Deadline.after(GUARD);
            boolean again = since.claimIfDue("all again", ALL_AGAIN);
            compare(order, other, proof -> proof.run(again, () -> !asked && !deadline.passed()));
        }
        return next;
    }

    /** Compares the rows one last time before a switchover or switchback. */
    private MajorUpgrade compareRows(MajorUpgrade order, ClusterSpec other) {
        Deadline deadline = Deadline.after(COMPARING);
        compare(
                order,
                other,
                proof -> {
                    proof.run(true, () -> !deadline.passed());
                    Deadline spare = Deadline.after(ONCE_MORE);
                    proof.recheckEqualPieces(() -> !spare.passed() && !deadline.passed());
                });
        compared = true;
        return order;
    }

    private void compare(MajorUpgrade order, ClusterSpec other, Comparing comparing) {
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            side.writeGuard().makeInactive(SideReplication.switchbackPublication(order));
            comparing.with(new RowComparison(serving, side));
        } catch (NodeException e) {
            // Logging is enough: broken replication is detected from the slots, and rows that
            // were not compared are reported as unverified.
            LOG.infof(
                    "major upgrade row comparison failed side=%s cause=%s",
                    order.first(), e.getMessage());
        }
    }

    /**
     * Applies the changes made to the active cluster file since the inactive side's file was
     * created to that file as well.
     */
    private MajorUpgrade syncClusterFile(MajorUpgrade order) {
        return DeclaredFile.of(decider.store(), decider.cluster())
                .current()
                .map(
                        stored ->
                                order.with(
                                        InactiveSideFile.withSharedSections(
                                                order.file(), stored.yaml())))
                .orElse(order);
    }

    private Optional<Outcome> exchange(MajorUpgrade order, Topology topology) {
        ClusterSpec other = ClusterSpecReader.readStored(order.file());
        RecoveryContext paced = context.pacedFor(decider.evidence().snapshot());
        try {
            Optional<TransactionDrain> drain =
                    awaitTransactions(order.id() + switches, topology, paced);
            if (drain.isEmpty()) {
                return Optional.empty();
            }
            Outcome outcome =
                    new VersionSwitchover(paced, other, book, pauses, decider.store())
                            .execute(order, drain.get());
            switches++;
            if (order().state() == State.ASKED) {
                answer(
                        order().withState(
                                        State.FOLLOWING,
                                        "the switch between the versions failed: " + why(outcome)));
            }
            return Optional.of(outcome);
        } catch (SwitchoverAborted e) {
            if (book.openJournal().isEmpty()
                    && e.getCause() instanceof NodeException cause
                    && cause.kind() == NodeException.Kind.SILENT
                    && disturbance.shouldWait(order.id() + switches, topology.epoch())) {
                return Optional.empty();
            }
            switches++;
            answer(
                    order.withState(
                            State.FOLLOWING,
                            "the switch between the versions failed: " + e.getMessage()));
            return Optional.empty();
        }
    }

    /** Starts or continues the wait for running transactions. Returns empty while it lasts. */
    private Optional<TransactionDrain> awaitTransactions(
            String id, Topology topology, RecoveryContext paced) throws SwitchoverAborted {
        DrainPlan plan = decider.drainPlan(context.spec());
        try {
            if (wait == null || !wait.isFor(id, topology)) {
                wait =
                        new TransactionWait(
                                context.access(new Promise(topology.epoch(), book.token())),
                                id,
                                topology.primary(),
                                plan.timeout());
            }
            if (wait.shouldKeepWaiting()) {
                return Optional.empty();
            }
            wait.requireEnded();
            return Optional.of(new TransactionDrain(paced, plan, wait.startTime()));
        } catch (NodeException e) {
            throw new SwitchoverAborted(e);
        }
    }

    private static String why(Outcome outcome) {
        return switch (outcome) {
            case Outcome.RolledBack(String why) -> why;
            case Outcome.Open open -> open.reason() + "; see: pgbaton status";
            case Outcome.Refused refused -> String.join("; ", refused.nodes().values());
            case Outcome.Sealed(Topology topology) -> topology.primary() + " is the primary";
        };
    }

    /**
     * Removes the inactive side. The replication slots are dropped first, because they can fill the
     * active side's disk.
     */
    private void removeInactiveSide(MajorUpgrade order, Topology topology) {
        if (!order.id().equals(tidied)) {
            startTask(order, "tidy", () -> dropUpgradeObjects(order, topology));
            return;
        }
        ClusterSpec other = ClusterSpecReader.readStored(order.file());
        Map<String, UpgradeProgress> told = book.requests().upgradeProgress(order);
        if (nodes.restartAndDescribePending(order, other, told, Step.REMOVED).isEmpty()) {
            String last =
                    Stream.of(
                                    Objects.requireNonNullElse(order.answer(), ""),
                                    nodes.describeUndeletedData(order, other, told))
                            .filter(word -> !word.isEmpty())
                            .collect(Collectors.joining("; "));
            answer(order.withState(State.OVER, last.isEmpty() ? null : last));
        }
    }

    private MajorUpgrade dropUpgradeObjects(MajorUpgrade order, Topology topology)
            throws NodeException {
        try (SideDatabases serving = open(context.spec(), topology.primary())) {
            serving.replication().dropUpgradeObjects();
        }
        tidied = order.id();
        return order;
    }

    private SideDatabases open(ClusterSpec spec, String node) throws NodeException {
        return SideDatabases.open(decider.dialer(), spec, node, WORK, context.guard());
    }

    private boolean busy() {
        return work != null && !work.result().isDone();
    }

    /**
     * Starts a task outside the decider's thread, unless it is already running. A later call stores
     * the finished task's result in etcd.
     */
    private void startTask(MajorUpgrade order, String name, Task task) {
        Work known = work;
        if (known == null || !known.name().equals(name)) {
            if (!since.isDue(name)) {
                return;
            }
            CompletableFuture<MajorUpgrade> result = new CompletableFuture<>();
            work = new Work(name, order, result);
            Thread.ofVirtual()
                    .name("major-upgrade")
                    .start(
                            () -> {
                                try {
                                    result.complete(task.run());
                                } catch (NodeException | RuntimeException e) {
                                    result.completeExceptionally(e);
                                }
                            });
            return;
        }
        if (!known.result().isDone()) {
            return;
        }
        work = null;
        known.result()
                .whenComplete(
                        (next, trouble) -> {
                            if (trouble == null) {
                                // Discard the result if the record has changed in the meantime,
                                // for example because an operator requested the next step.
                                if (!next.equals(order) && order.equals(known.began())) {
                                    answer(next);
                                }
                            } else {
                                LOG.warnf(
                                        "major upgrade step failed step=%s cause=%s",
                                        name, trouble.getMessage());
                                since.postpone(name, REST);
                                MajorUpgrade retrying = order.retrying(trouble.getMessage());
                                if (!retrying.equals(order)) {
                                    answer(retrying);
                                }
                            }
                        });
    }

    private void say(MajorUpgrade order, String told) {
        if (!told.equals(order.answer())) {
            answer(order.withState(order.state(), told));
        }
    }

    private void answer(MajorUpgrade order) {
        LOG.infof("major upgrade state=%s %s", order.state(), order.message());
        MajorUpgrade before = order();
        book.requests().storeResult(order);
        UpgradeEvents.of(decider.cluster(), before, order, context.clock().instant())
                .ifPresent(context.events()::publish);
    }
}
