package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.MajorUpgrade.State;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.UpgradedNode;
import io.pgbaton.cluster.domain.UpgradedNode.Step;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.OtherFile;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.GivenUp;
import io.pgbaton.coordinator.recovery.NodeRestart;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.upgrade.RowProof;
import io.pgbaton.operations.upgrade.SideDatabases;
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
 * Serves an order that the cluster gets another major version (docs/failover.md, "Another major
 * version"). While the other side is made, and while it follows, the one that serves is looked
 * after as always: all that takes long runs beside the decider's thread.
 */
public final class MajorUpgrades {

    private static final Logger LOG = Logger.getLogger(MajorUpgrades.class);

    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** A slot waits for the transactions that run. */
    private static final Duration WORK = Duration.ofMinutes(5);

    private static final Duration REST = Duration.ofSeconds(10);

    private static final Duration GUARD = Duration.ofSeconds(30);

    /** What was not found equal takes its time, too. */
    private static final Duration ALL_AGAIN = Duration.ofMinutes(10);

    private static final Duration COMPARING = Duration.ofMinutes(1);

    /** Of that, for what was found equal before: a switchback may be urgent. */
    private static final Duration ONCE_MORE = Duration.ofSeconds(15);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalBook book;
    private final PoolPauses pauses;
    private final Since since;
    private final OtherSideWatch watch;
    private final SideNodes nodes;
    private @Nullable Work work;

    /** The order whose traces are gone from the side that serves; a successor looks once more. */
    private volatile @Nullable String tidied;

    /** The order whose new indexes are known to be in order. */
    private volatile @Nullable String sorted;

    /** Whether the sides are to change places now. */
    private volatile boolean asked;

    /** Whether their rows were compared for that. */
    private volatile boolean compared;

    /** Something that runs beside the decider's thread, and what the order says when it is done. */
    private record Work(String name, MajorUpgrade began, CompletableFuture<MajorUpgrade> result) {}

    /** Work on the databases. */
    @FunctionalInterface
    private interface Task {
        MajorUpgrade run() throws NodeException;
    }

    /** Work on both sides' rows. */
    @FunctionalInterface
    private interface Comparing {
        void with(RowProof proof) throws NodeException;
    }

    /**
     * @param nanos a monotonic clock
     */
    public MajorUpgrades(
            DeciderContext decider,
            RecoveryContext context,
            JournalBook book,
            PoolPauses pauses,
            LongSupplier nanos) {
        this.decider = decider;
        this.context = context;
        this.book = book;
        this.pauses = pauses;
        this.since = new Since(nanos);
        this.watch = new OtherSideWatch(decider, context, since);
        this.nodes =
                new SideNodes(
                        since,
                        side -> NodeRestart.by(side.restart()),
                        task -> Thread.ofVirtual().name("upgrade-restart").start(task));
    }

    /**
     * Does what is next, while the primary is well.
     *
     * @return how it ended, where the sides were to change places
     */
    public Optional<Outcome> serve(Topology topology) {
        MajorUpgrade order = book.requests().majorUpgrade().orElse(null);
        if (order == null || order.over() || !since.due(this, AGAIN)) {
            return Optional.empty();
        }
        book.load();
        order = book.requests().majorUpgrade().orElse(order);
        if (order.state() == State.REMOVING) {
            watch.over();
            remove(order, topology);
            return Optional.empty();
        }
        if (order.state() != State.LOST && !order.publisher().equals(topology.primary())) {
            lost(order, topology);
            return Optional.empty();
        }
        ClusterSpec other = ClusterSpecReader.stored(order.file());
        MajorUpgrade seen = order;
        asked = order.state() == State.ASKED;
        compared &= asked;
        switch (order.state()) {
            case BUILDING -> build(order, other);
            case EXCHANGED -> {
                watch.build(order, List.of());
                work(order, "turn", () -> turned(seen, other));
            }
            case ASKED -> {
                // Whoever has the other side follow would have it do so while it begins to serve.
                if (busy()) {
                    return Optional.empty();
                }
                if (!compared) {
                    work(order, "compare", () -> compared(seen, other));
                    return Optional.empty();
                }
                return exchange(renewed(order));
            }
            case FOLLOWING -> work(order, "watch", () -> watched(seen, other));
            case LOST, REMOVING, OVER -> {}
        }
        return Optional.empty();
    }

    private MajorUpgrade order() {
        return book.requests().majorUpgrade().orElseThrow();
    }

    /** Its slots are gone with the old primary. */
    private void lost(MajorUpgrade order, Topology topology) {
        watch.over();
        answer(
                order.left(
                        "%s took over from %s, which the other side followed"
                                .formatted(topology.primary(), order.publisher())));
    }

    private void build(MajorUpgrade order, ClusterSpec other) {
        Map<String, UpgradedNode> told = book.requests().upgraded(order);
        watch.build(order, told.values());
        String waits = nodes.waitsFor(order, other, told, Step.READY);
        UpgradedNode first = told.get(order.first());
        String copy = first == null ? null : first.copy();
        if (first != null
                && copy != null
                && first.step() == Step.COPIED
                && !copy.equals(order.copy())) {
            work(order, "slots " + copy, () -> published(order, copy));
        } else if (waits.isEmpty()) {
            work(order, "subscribe", () -> subscribed(order, other));
        } else {
            say(order, waits);
        }
    }

    private MajorUpgrade published(MajorUpgrade order, String copy) throws NodeException {
        try (SideDatabases serving = open(context.spec(), order.publisher())) {
            // First: what is changed after the slots were made is not in the copy.
            serving.remember();
            serving.compareAnew();
            Lsn since = serving.publish(SideDatabases.FORTH);
            // Otherwise the copy waits for the next record of a cluster that nobody writes to.
            serving.mark(context.clock().millis());
            return order.copied(copy, since);
        }
    }

    private MajorUpgrade subscribed(MajorUpgrade order, ClusterSpec other) throws NodeException {
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            side.requireRoom();
            serving.dropCopySlot();
            side.forget();
            side.withdraw(SideDatabases.FORTH);
            if (!order.id().equals(sorted)) {
                side.sortLike(serving);
                side.analyze();
                sorted = order.id();
            }
            side.remember();
            side.subscribe(
                    SideDatabases.FORTH,
                    context.spec(),
                    order.publisher(),
                    Objects.requireNonNull(order.end()));
            side.follow(SideDatabases.BACK);
            return order.in(State.FOLLOWING, null);
        }
    }

    /** The side that served follows from now on; nothing of the way there is left. */
    private MajorUpgrade turned(MajorUpgrade order, ClusterSpec other) throws NodeException {
        String there = order.moved() ? SideDatabases.FORTH : SideDatabases.BACK;
        String back = order.moved() ? SideDatabases.BACK : SideDatabases.FORTH;
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            serving.unsubscribe(there);
            side.withdraw(there);
            side.subscribe(
                    back, context.spec(), order.publisher(), Objects.requireNonNull(order.end()));
            side.follow(there);
            serving.compareAnew();
            return order.in(State.FOLLOWING, order.answer());
        }
    }

    /** Also sees to it that nobody but the replication writes there, and compares the rows. */
    private MajorUpgrade watched(MajorUpgrade order, ClusterSpec other) throws NodeException {
        MajorUpgrade next = watch.look(order);
        if (watch.complained()) {
            if (since.due("anew", GUARD)) {
                try (SideDatabases serving = open(context.spec(), order.publisher())) {
                    serving.compareAnew();
                }
            }
        } else if (next.state() == State.FOLLOWING && since.due("guard", GUARD)) {
            // A large cluster takes hours, and whether it follows is to be known all the time.
            Deadline deadline = Deadline.after(GUARD);
            boolean again = since.due("all again", ALL_AGAIN);
            compare(order, other, proof -> proof.run(again, () -> !asked && !deadline.passed()));
        }
        return next;
    }

    /** The last look before the sides change places. */
    private MajorUpgrade compared(MajorUpgrade order, ClusterSpec other) {
        Deadline deadline = Deadline.after(COMPARING);
        compare(
                order,
                other,
                proof -> {
                    proof.run(true, () -> !deadline.passed());
                    Deadline spare = Deadline.after(ONCE_MORE);
                    proof.onceMore(() -> !spare.passed() && !deadline.passed());
                });
        compared = true;
        return order;
    }

    private void compare(MajorUpgrade order, ClusterSpec other, Comparing comparing) {
        try (SideDatabases serving = open(context.spec(), order.publisher());
                SideDatabases side = open(other, order.first())) {
            side.follow(SideDatabases.wayBack(order));
            comparing.with(new RowProof(serving, side));
        } catch (NodeException e) {
            // Whether it follows is told by the other side's slots, and what was not compared as
            // well.
            LOG.infof("major upgrade side=%s cause=%s", order.first(), e.getMessage());
        }
    }

    /** What was changed in the cluster file since the other side's was made holds there, too. */
    private MajorUpgrade renewed(MajorUpgrade order) {
        return DeclaredFile.of(decider.store(), decider.cluster())
                .inForce()
                .map(stored -> order.with(OtherFile.renewed(order.file(), stored.yaml())))
                .orElse(order);
    }

    private Optional<Outcome> exchange(MajorUpgrade order) {
        ClusterSpec other = ClusterSpecReader.stored(order.file());
        try {
            Outcome outcome =
                    new SideChange(context, other, book, pauses, decider.store()).carryOut(order);
            if (order().state() == State.ASKED) {
                answer(
                        order().in(
                                        State.FOLLOWING,
                                        "the sides did not change places: " + why(outcome)));
            }
            return Optional.of(outcome);
        } catch (GivenUp e) {
            answer(order.in(State.FOLLOWING, "the sides did not change places: " + e.getMessage()));
            return Optional.empty();
        }
    }

    private static String why(Outcome outcome) {
        return switch (outcome) {
            case Outcome.GivenUp(String why) -> why;
            case Outcome.Open open -> open.reason() + "; see: pgbaton status";
            case Outcome.Refused refused -> String.join("; ", refused.nodes().values());
            case Outcome.Sealed(Topology topology) -> topology.primary() + " takes the writes";
        };
    }

    /** The slots first: they can fill the disk of the side that serves. */
    private void remove(MajorUpgrade order, Topology topology) {
        if (!order.id().equals(tidied)) {
            work(order, "tidy", () -> tidied(order, topology));
            return;
        }
        ClusterSpec other = ClusterSpecReader.stored(order.file());
        Map<String, UpgradedNode> told = book.requests().upgraded(order);
        if (nodes.waitsFor(order, other, told, Step.REMOVED).isEmpty()) {
            String last =
                    Stream.of(
                                    Objects.requireNonNullElse(order.answer(), ""),
                                    nodes.keep(order, other, told))
                            .filter(word -> !word.isEmpty())
                            .collect(Collectors.joining("; "));
            answer(order.in(State.OVER, last.isEmpty() ? null : last));
        }
    }

    private MajorUpgrade tidied(MajorUpgrade order, Topology topology) throws NodeException {
        try (SideDatabases serving = open(context.spec(), topology.primary())) {
            serving.clear();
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

    /** Runs it beside the decider's thread, once; what it ends with is written down. */
    private void work(MajorUpgrade order, String name, Task task) {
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
                                // Somebody may have asked for the next step meanwhile.
                                if (!next.equals(order) && order.equals(known.began())) {
                                    answer(next);
                                }
                            } else {
                                LOG.warnf(
                                        "major upgrade step=%s cause=%s",
                                        name, trouble.getMessage());
                                since.postpone(name, REST);
                                say(order, OtherSideWatch.AGAIN + trouble.getMessage());
                            }
                        });
    }

    private void say(MajorUpgrade order, String told) {
        if (!told.equals(order.answer())) {
            answer(order.in(order.state(), told));
        }
    }

    private void answer(MajorUpgrade order) {
        LOG.infof("major upgrade state=%s %s", order.state(), order.answer());
        MajorUpgrade before = order();
        book.requests().answer(order);
        UpgradeNews.of(decider.cluster(), before, order, context.clock().instant())
                .ifPresent(context.events()::publish);
    }
}
