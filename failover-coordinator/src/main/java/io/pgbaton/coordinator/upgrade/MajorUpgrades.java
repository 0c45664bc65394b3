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

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * The statement timeout for upgrade work. It is long because creating a logical slot waits for
     * the running transactions.
     */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private static final Duration DISCARD_RESULTS_INTERVAL = Duration.ofSeconds(30);

    /**
     * The interval at which rows that were not found equal are compared again, which also takes a
     * long time.
     */
    private static final Duration RECOMPARE_INTERVAL = Duration.ofMinutes(10);

    private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(1);

    /**
     * The part of the final row comparison that may be spent rechecking rows already found equal.
     * It is short because a switchback may be urgent.
     */
    private static final Duration RECHECK_BUDGET = Duration.ofSeconds(15);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final Timers timers;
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
    private volatile @Nullable String cleanedUp;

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
        void with(RowComparison comparison) throws NodeException;
    }

    /**
     * @param nanoTime a monotonic clock
     */
    public MajorUpgrades(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            PoolPauses pauses,
            LongSupplier nanoTime) {
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
        this.pauses = pauses;
        this.timers = new Timers(nanoTime);
        this.disturbance = new DisturbanceWait(nanoTime);
        this.watch = new InactiveSideWatch(decider, context, timers);
        this.nodes = new InactiveSideNodes(timers, decider::restartOf, decider.restarts());
    }

    /**
     * Performs the next step of the upgrade. Called while the primary is serving clients.
     *
     * @return the outcome of a switchover or switchback between the sides, if one ran
     */
    public Optional<Outcome> advance(Topology topology) {
        MajorUpgrade upgrade = journalStore.requests().majorUpgrade().orElse(null);
        if (upgrade == null || upgrade.hasEnded() || !timers.claimIfDue(this, CHECK_INTERVAL)) {
            return Optional.empty();
        }
        journalStore.load();
        upgrade = journalStore.requests().majorUpgrade().orElse(upgrade);
        if (upgrade.state() == State.REMOVING) {
            watch.clearAlert();
            removeInactiveSide(upgrade, topology);
            return Optional.empty();
        }
        if (upgrade.state() != State.LOST && !upgrade.publisher().equals(topology.primary())) {
            recordInactiveSideLost(upgrade, topology);
            return Optional.empty();
        }
        ClusterSpec other = ClusterSpecReader.readStored(upgrade.file());
        MajorUpgrade seen = upgrade;
        asked = upgrade.state() == State.ASKED;
        compared &= asked;
        wait = asked ? wait : null;
        switch (upgrade.state()) {
            case BUILDING -> build(upgrade, other);
            case EXCHANGED -> {
                watch.alertIfBuildStuck(upgrade, List.of());
                startTask(
                        upgrade,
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
                    startTask(upgrade, "compare", () -> compareRows(seen, other));
                    return Optional.empty();
                }
                return exchange(syncClusterFile(upgrade), topology);
            }
            case FOLLOWING -> startTask(upgrade, "watch", () -> checkReplication(seen, other));
            case LOST, REMOVING, OVER -> {}
        }
        return Optional.empty();
    }

    private MajorUpgrade order() {
        return journalStore.requests().majorUpgrade().orElseThrow();
    }

    /**
     * Records that the inactive side has become unusable, because the slots that it read were on
     * the previous primary.
     */
    private void recordInactiveSideLost(MajorUpgrade upgrade, Topology topology) {
        watch.clearAlert();
        answer(
                upgrade.withInactiveSideLost(
                        "%s replaced %s as the primary, but the inactive side can replicate only from the old primary"
                                .formatted(topology.primary(), upgrade.publisher())));
    }

    private void build(MajorUpgrade upgrade, ClusterSpec other) {
        Map<String, UpgradeProgress> reported = journalStore.requests().upgradeProgress(upgrade);
        watch.alertIfBuildStuck(upgrade, reported.values());
        String waits = nodes.restartAndDescribePending(upgrade, other, reported, Step.READY);
        UpgradeProgress first = reported.get(upgrade.first());
        String copy = first == null ? null : first.copy();
        if (first != null
                && copy != null
                && first.step() == Step.COPIED
                && !copy.equals(upgrade.copy())) {
            startTask(upgrade, "slots " + copy, () -> published(upgrade, copy));
        } else if (waits.isEmpty()) {
            startTask(upgrade, "subscribe", () -> subscribed(upgrade, other));
        } else {
            recordProgress(upgrade, waits);
        }
    }

    private MajorUpgrade published(MajorUpgrade upgrade, String copy) throws NodeException {
        try (SideDatabases serving = open(context.spec(), upgrade.publisher())) {
            // Record the catalogs first: changes made after the slots are created are not in the
            // copy.
            serving.comparison().recordCatalogBaseline();
            serving.comparison().discardRowResults();
            Lsn since =
                    serving.replication()
                            .recreatePublicationAndSlots(SideReplication.FORWARD_PUBLICATION);
            // Write to the WAL, or on an idle cluster the copy would keep waiting for the next
            // record.
            serving.marks().write(context.clock().millis());
            return upgrade.withCopySlots(copy, since);
        }
    }

    private MajorUpgrade subscribed(MajorUpgrade upgrade, ClusterSpec other) throws NodeException {
        try (SideDatabases serving = open(context.spec(), upgrade.publisher());
                SideDatabases side = open(other, upgrade.first())) {
            side.replication().requireCapacity();
            serving.replication().dropCopySlot();
            side.maintenance().truncateControlTables();
            side.maintenance().updateRoles(upgrade.from(), other.credentials());
            side.replication().dropPublicationAndSlots(SideReplication.FORWARD_PUBLICATION);
            if (!upgrade.id().equals(sorted)) {
                side.maintenance().reindexForCollations(serving);
                side.maintenance().analyze();
                sorted = upgrade.id();
            }
            side.comparison().recordCatalogBaseline();
            side.replication()
                    .createSubscriptions(
                            SideReplication.FORWARD_PUBLICATION,
                            context.spec(),
                            upgrade.publisher(),
                            Objects.requireNonNull(upgrade.end()));
            side.writeGuard().makeInactive(SideReplication.REVERSE_PUBLICATION);
            return upgrade.withState(State.FOLLOWING, null);
        }
    }

    /**
     * Reverses the replication after a switch: the previously active side subscribes to the now
     * active one, and the replication in the old direction is removed.
     */
    private MajorUpgrade reverseReplication(MajorUpgrade upgrade, ClusterSpec other)
            throws NodeException {
        String there =
                upgrade.moved()
                        ? SideReplication.FORWARD_PUBLICATION
                        : SideReplication.REVERSE_PUBLICATION;
        String back =
                upgrade.moved()
                        ? SideReplication.REVERSE_PUBLICATION
                        : SideReplication.FORWARD_PUBLICATION;
        try (SideDatabases serving = open(context.spec(), upgrade.publisher());
                SideDatabases side = open(other, upgrade.first())) {
            serving.replication().dropSubscriptions(there);
            side.replication().dropPublicationAndSlots(there);
            side.replication()
                    .createSubscriptions(
                            back,
                            context.spec(),
                            upgrade.publisher(),
                            Objects.requireNonNull(upgrade.end()));
            side.writeGuard().makeInactive(there);
            serving.comparison().discardRowResults();
            return upgrade.withState(State.FOLLOWING, upgrade.answer());
        }
    }

    /**
     * Ends the replication after a one-way switchover, so that the new primary retains no WAL for
     * the old side. The old side stays fenced, and need not be reachable.
     */
    private MajorUpgrade endReplication(MajorUpgrade upgrade) throws NodeException {
        try (SideDatabases serving = open(context.spec(), upgrade.publisher())) {
            serving.replication().dropSubscriptions(SideReplication.FORWARD_PUBLICATION);
            serving.replication().dropPublicationAndSlots(SideReplication.REVERSE_PUBLICATION);
        }
        return upgrade.withState(
                State.LOST,
                "this upgrade is one-way; to delete the old data, run pgbaton major-upgrade finish");
    }

    /**
     * Checks that the inactive side is replicating. Also periodically ensures that only replication
     * writes to that side, and compares the rows of both sides.
     */
    private MajorUpgrade checkReplication(MajorUpgrade upgrade, ClusterSpec other)
            throws NodeException {
        MajorUpgrade next = watch.check(upgrade);
        if (watch.hadApplyError()) {
            if (timers.claimIfDue("discard-results", DISCARD_RESULTS_INTERVAL)) {
                try (SideDatabases serving = open(context.spec(), upgrade.publisher())) {
                    serving.comparison().discardRowResults();
                }
            }
        } else if (next.state() == State.FOLLOWING
                && timers.claimIfDue("guard", DISCARD_RESULTS_INTERVAL)) {
            // Limit the comparison: on a large cluster it takes hours, and replication must be
            // checked throughout.
            Deadline deadline = Deadline.after(DISCARD_RESULTS_INTERVAL);
            boolean again = timers.claimIfDue("compare-all", RECOMPARE_INTERVAL);
            compare(
                    upgrade,
                    other,
                    comparison -> comparison.run(again, () -> !asked && !deadline.passed()));
        }
        return next;
    }

    /** Compares the rows one last time before a switchover or switchback. */
    private MajorUpgrade compareRows(MajorUpgrade upgrade, ClusterSpec other) {
        Deadline deadline = Deadline.after(COMPARISON_TIMEOUT);
        compare(
                upgrade,
                other,
                comparison -> {
                    comparison.run(true, () -> !deadline.passed());
                    Deadline spare = Deadline.after(RECHECK_BUDGET);
                    comparison.recheckEqualPieces(() -> !spare.passed() && !deadline.passed());
                });
        compared = true;
        return upgrade;
    }

    private void compare(MajorUpgrade upgrade, ClusterSpec other, Comparing comparing) {
        try (SideDatabases serving = open(context.spec(), upgrade.publisher());
                SideDatabases side = open(other, upgrade.first())) {
            side.writeGuard().makeInactive(SideReplication.switchbackPublication(upgrade));
            comparing.with(new RowComparison(serving, side));
        } catch (NodeException e) {
            // Logging is enough: broken replication is detected from the slots, and rows that
            // were not compared are reported as unverified.
            LOG.infof(
                    "major upgrade row comparison failed side=%s cause=%s",
                    upgrade.first(), e.getMessage());
        }
    }

    /**
     * Applies the changes made to the active cluster file since the inactive side's file was
     * created to that file as well.
     */
    private MajorUpgrade syncClusterFile(MajorUpgrade upgrade) {
        return DeclaredFile.of(decider.store(), decider.cluster())
                .current()
                .map(stored ->
                        upgrade.with(
                                InactiveSideFile.withSharedSections(upgrade.file(), stored.yaml())))
                .orElse(upgrade);
    }

    private Optional<Outcome> exchange(MajorUpgrade upgrade, Topology topology) {
        ClusterSpec other = ClusterSpecReader.readStored(upgrade.file());
        RecoveryContext paced = context.pacedFor(decider.evidence().snapshot());
        try {
            Optional<TransactionDrain> drain =
                    awaitTransactions(upgrade.id() + switches, topology, paced);
            if (drain.isEmpty()) {
                return Optional.empty();
            }
            Outcome outcome =
                    new VersionSwitchover(paced, other, journalStore, pauses, decider.store())
                            .execute(upgrade, drain.get());
            switches++;
            if (order().state() == State.ASKED) {
                answer(
                        order().withState(
                                        State.FOLLOWING,
                                        "the switch between the versions failed: " + why(outcome)));
            }
            return Optional.of(outcome);
        } catch (SwitchoverAborted e) {
            if (journalStore.openJournal().isEmpty()
                    && e.getCause() instanceof NodeException cause
                    && cause.kind() == NodeException.Kind.SILENT
                    && disturbance.shouldWait(upgrade.id() + switches, topology.epoch())) {
                return Optional.empty();
            }
            switches++;
            answer(
                    upgrade.withState(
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
                                context.access(new Promise(topology.epoch(), journalStore.token())),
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
    private void removeInactiveSide(MajorUpgrade upgrade, Topology topology) {
        if (!upgrade.id().equals(cleanedUp)) {
            startTask(upgrade, "tidy", () -> dropUpgradeObjects(upgrade, topology));
            return;
        }
        ClusterSpec other = ClusterSpecReader.readStored(upgrade.file());
        Map<String, UpgradeProgress> reported = journalStore.requests().upgradeProgress(upgrade);
        if (nodes.restartAndDescribePending(upgrade, other, reported, Step.REMOVED).isEmpty()) {
            String last =
                    Stream.of(
                                    Objects.requireNonNullElse(upgrade.answer(), ""),
                                    nodes.describeUndeletedData(upgrade, other, reported))
                            .filter(word -> !word.isEmpty())
                            .collect(Collectors.joining("; "));
            answer(upgrade.withState(State.OVER, last.isEmpty() ? null : last));
        }
    }

    private MajorUpgrade dropUpgradeObjects(MajorUpgrade upgrade, Topology topology)
            throws NodeException {
        try (SideDatabases serving = open(context.spec(), topology.primary())) {
            serving.replication().dropUpgradeObjects();
        }
        cleanedUp = upgrade.id();
        return upgrade;
    }

    private SideDatabases open(ClusterSpec spec, String node) throws NodeException {
        return SideDatabases.open(decider.dialer(), spec, node, STATEMENT_TIMEOUT, context.guard());
    }

    private boolean busy() {
        return work != null && !work.result().isDone();
    }

    /**
     * Starts a task outside the decider's thread, unless it is already running. A later call stores
     * the finished task's result in etcd.
     */
    private void startTask(MajorUpgrade upgrade, String name, Task task) {
        Work known = work;
        if (known == null || !known.name().equals(name)) {
            if (!timers.isDue(name)) {
                return;
            }
            CompletableFuture<MajorUpgrade> result = new CompletableFuture<>();
            work = new Work(name, upgrade, result);
            Thread.ofVirtual()
                    .name("major-upgrade")
                    .start(() -> {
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
                .whenComplete((next, problem) -> {
                    if (problem == null) {
                        // Discard the result if the record has changed in the meantime,
                        // for example because an operator requested the next step.
                        if (!next.equals(upgrade) && upgrade.equals(known.began())) {
                            answer(next);
                        }
                    } else {
                        LOG.warnf(
                                "major upgrade step failed step=%s cause=%s",
                                name, problem.getMessage());
                        timers.postpone(name, RETRY_DELAY);
                        MajorUpgrade retrying = upgrade.retrying(problem.getMessage());
                        if (!retrying.equals(upgrade)) {
                            answer(retrying);
                        }
                    }
                });
    }

    private void recordProgress(MajorUpgrade upgrade, String reported) {
        if (!reported.equals(upgrade.answer())) {
            answer(upgrade.withState(upgrade.state(), reported));
        }
    }

    private void answer(MajorUpgrade upgrade) {
        LOG.infof("major upgrade state=%s %s", upgrade.state(), upgrade.message());
        MajorUpgrade before = order();
        journalStore.requests().storeResult(upgrade);
        UpgradeEvents.of(decider.cluster(), before, upgrade, context.clock().instant())
                .ifPresent(context.events()::publish);
    }
}
