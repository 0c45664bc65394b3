package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.DryCheck;
import io.pgbaton.coordinator.domain.NextEpochOption;
import io.pgbaton.coordinator.domain.NextStep;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Determines the tasks of the simulated decider: all those that it may start, and the one that it
 * does start according to the production code's {@link NextStep}.
 */
final class ModelDecider {

    private ModelDecider() {}

    /**
     * Returns all tasks that the decider may start now. It may start a recovery or abandon a
     * candidate whenever the dry check passes, because safety does not depend on the verdict.
     */
    static List<Task> mayBegin(World world) {
        List<Task> tasks = new ArrayList<>();
        if (!world.etcd.adopted()) {
            return world.busy() ? tasks : List.of(adoption(world));
        }
        Optional<Journal> open = world.etcd.open();
        boolean epochLeft = world.epochLeft();
        if (open.isEmpty()) {
            repairs(world, tasks);
            strays(world, tasks);
        }
        if (world.budget.suspicions() > 0 && !suspecting(world)) {
            tasks.add(task(world, Task.What.SUSPECT, "", List.of(), false));
        }
        if (world.busy()) {
            return tasks;
        }
        if (open.isPresent()) {
            both(tasks, world, Task.What.RESUME);
            if (epochLeft
                    && mayBeAbandoned(open.get())
                    && (otherWay(world, Monitors.see(world), needed(open.get()))
                            || wayOut(world, open.get(), Monitors.see(world)))) {
                both(tasks, world, Task.What.ABANDON);
            }
            return tasks;
        }
        if (epochLeft) {
            if (otherWay(world, Monitors.see(world), world.etcd.topology().primary())) {
                both(tasks, world, Task.What.RECOVER);
            }
            switchovers(world, tasks);
        }
        arrivals(world, tasks);
        rules(world, tasks);
        if (LogicalConsumer.needsSetting(world)) {
            tasks.add(task(world, Task.What.LIST_SLOTS, "", List.of(), false));
        }
        return tasks;
    }

    private static boolean suspecting(World world) {
        for (RunningTask proc : world.tasks) {
            if (world.decides(proc) && proc.execution().task().what() == Task.What.SUSPECT) {
                return true;
            }
        }
        return false;
    }

    /** Adds tasks that remove nodes from the reclone list once they follow the primary. */
    private static void arrivals(World world, List<Task> tasks) {
        long sealed = world.etcd.topology().epoch().number();
        for (EpochRecord record : world.etcd.epochs()) {
            for (String node : record.toReclone()) {
                int at = world.cluster.index(node);
                if (record.epoch().number() < sealed
                        && serves(world, world.primary())
                        && (at == world.primary() || follows(world, at))) {
                    tasks.add(task(world, Task.What.ARRIVED, node, List.of(), false));
                }
            }
        }
    }

    private static boolean mayBeAbandoned(Journal open) {
        return open.candidate() != null || open.phase() == RecoveryPhase.READOPTING;
    }

    private static void both(List<Task> tasks, World world, Task.What what) {
        tasks.add(task(world, what, "", List.of(), false));
        if (world.cluster.spec.nodes().size() > 3) {
            tasks.add(task(world, what, "", List.of(), true));
        }
    }

    static Task task(World world, Task.What what, String node, List<String> rule, boolean patient) {
        return new Task(world.cluster, world.etcd.token(), what, node, rule, patient);
    }

    private static Task adoption(World world) {
        return task(world, Task.What.ADOPT, "", List.of(), false);
    }

    private static void switchovers(World world, List<Task> tasks) {
        int primary = world.primary();
        if (world.budget.switchovers() == 0
                || world.etcd.topology().pending() != null
                || !serves(world, primary)) {
            return;
        }
        for (String voter : world.etcd.topology().rule().voters()) {
            if (world.nodes[world.cluster.index(voter)].from == primary) {
                tasks.add(task(world, Task.What.SWITCH_OVER, voter, List.of(), true));
            }
        }
    }

    static boolean serves(World world, int node) {
        return world.nodes[node].up && !world.nodes[node].standby;
    }

    private static void rules(World world, List<Task> tasks) {
        if (serves(world, world.primary())) {
            for (QuorumRule next : Rules.possible(world)) {
                tasks.add(change(world, next));
            }
        }
    }

    private static Task change(World world, QuorumRule next) {
        List<String> rule = new ArrayList<>();
        rule.add(Integer.toString(next.n()));
        rule.addAll(next.voters());
        return task(world, Task.What.CHANGE_RULE, "", rule, false);
    }

    /**
     * Returns whether the budget allows one more background task besides the decider's main thread.
     */
    private static boolean free(World world) {
        int running = 0;
        for (RunningTask proc : world.tasks) {
            Task.What what = proc.execution().task().what();
            if (world.decides(proc)
                    && (what == Task.What.REPAIR || what == Task.What.FENCE_STRAY)) {
                running++;
            }
        }
        return running < world.budget.beside();
    }

    private static void repairs(World world, List<Task> tasks) {
        if (!serves(world, world.primary()) || !free(world)) {
            return;
        }
        for (int i = 0; i < world.nodes.length; i++) {
            Node node = world.nodes[i];
            if (node.up && node.standby && !follows(world, i) && !runs(world, i)) {
                tasks.add(task(world, Task.What.REPAIR, world.cluster.name(i), List.of(), false));
            }
        }
    }

    private static void strays(World world, List<Task> tasks) {
        if (!free(world)) {
            return;
        }
        for (int i = 0; i < world.nodes.length; i++) {
            if (i != world.primary()
                    && serves(world, i)
                    && !world.nodes[i].readOnly
                    && !runs(world, i)) {
                tasks.add(
                        task(
                                world,
                                Task.What.FENCE_STRAY,
                                world.cluster.name(i),
                                List.of(),
                                false));
            }
        }
    }

    /** Returns whether a node streams from this epoch's primary, through this epoch's slot. */
    static boolean follows(World world, int node) {
        return world.nodes[node].from == world.primary()
                && world.nodes[node]
                        .followed
                        .slot()
                        .equals(
                                SlotNames.of(
                                        world.etcd.topology().epoch(), world.cluster.name(node)));
    }

    /** Returns whether a node is on any epoch's reclone list. */
    static boolean onRecord(World world, int node) {
        return world.etcd.epochs().stream()
                .anyMatch(record -> record.toReclone().contains(world.cluster.name(node)));
    }

    static boolean runs(World world, int node) {
        for (RunningTask proc : world.tasks) {
            if (world.decides(proc)
                    && proc.execution().task().node().equals(world.cluster.name(node))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the task that the decider starts if it can observe every node.
     *
     * @param stuck whether it has already tried to continue the open journal, without success
     */
    static Optional<Task> next(World world, boolean stuck) {
        if (!world.etcd.adopted()) {
            return Optional.of(adoption(world));
        }
        Evidence evidence = Monitors.see(world);
        Topology topology = world.etcd.topology();
        NextStep next =
                NextStep.of(
                        new NextStep.Seen(
                                world.cluster.spec,
                                topology,
                                world.etcd.epochs(),
                                world.etcd.open().orElse(null),
                                stuck ? inVain(world.cluster.setup) : Duration.ZERO,
                                false,
                                evidence,
                                Judge.judge(world.cluster.spec, topology, evidence)
                                        .verdict()
                                        .allowsFailover()));
        return switch (next) {
            case NextStep.Resume r -> goesOn(world, Task.What.RESUME);
            case NextStep.Abandon(Journal open, String why) ->
                    goesOn(
                            world,
                            world.cluster.setup.has(Fix.NEXT_EPOCH_OPTION)
                                            || otherWay(world, evidence, needed(open))
                                    ? Task.What.ABANDON
                                    : Task.What.RESUME);
            case NextStep.FailOver r ->
                    otherWay(world, evidence, topology.primary())
                            ? Optional.of(task(world, Task.What.RECOVER, "", List.of(), true))
                            : Optional.empty();
            case NextStep.Keep k -> Optional.empty();
        };
    }

    private static Duration inVain(WorldSetup setup) {
        if (!setup.has(Fix.MID_PROMOTION_ABANDONED)) {
            return Duration.ZERO;
        }
        return setup.has(Fix.UNFOLLOWED_GIVEN_BACK)
                ? NextStep.UNFOLLOWED.plusNanos(1)
                : NextStep.STALL_TIMEOUT.plusNanos(1);
    }

    private static Optional<Task> goesOn(World world, Task.What what) {
        return world.cluster.setup.has(Fix.JOURNAL_RESUMED)
                ? Optional.of(task(world, what, "", List.of(), true))
                : Optional.empty();
    }

    /**
     * Returns the maintenance tasks that are due while the primary is running, in the order in
     * which the real decider runs them.
     */
    static List<Task> keeping(World world) {
        List<Task> tasks = new ArrayList<>();
        if (world.etcd.adopted() && world.etcd.open().isEmpty() && serves(world, world.primary())) {
            repairs(world, tasks);
            arrivals(world, tasks);
            Rules.due(world).ifPresent(next -> tasks.add(change(world, next)));
            strays(world, tasks);
        }
        return tasks;
    }

    private static boolean wayOut(World world, Journal open, Evidence evidence) {
        return world.cluster.setup.has(Fix.NEXT_EPOCH_OPTION)
                        && NextEpochOption.of(
                                        world.cluster.spec,
                                        world.etcd.topology(),
                                        world.etcd.epochs(),
                                        open,
                                        evidence)
                                .isPresent()
                || world.cluster.setup.has(Fix.UNFOLLOWED_GIVEN_BACK)
                        && NextEpochOption.rollBackToOldPrimary(
                                        world.cluster.spec,
                                        world.etcd.topology(),
                                        world.etcd.epochs(),
                                        open,
                                        evidence)
                                .isPresent();
    }

    /** Returns the node without which the open journal cannot continue. */
    private static String needed(Journal open) {
        Journal.Candidate candidate = open.candidate();
        return candidate == null ? open.oldPrimary() : candidate.node();
    }

    private static boolean otherWay(World world, Evidence evidence, String without) {
        Topology topology = world.etcd.topology();
        boolean legal = otherWay(world, topology, evidence, without);
        if (!legal && !world.cluster.setup.has(Fix.MAJORITY)) {
            for (QuorumRule weaker : CallResponses.weaker(topology.rule())) {
                legal |= otherWay(world, topology.withRule(weaker, ""), evidence, without);
            }
        }
        return legal;
    }

    private static boolean otherWay(
            World world, Topology topology, Evidence evidence, String without) {
        return DryCheck.checkAutomatic(
                        world.cluster.spec,
                        Quorum.rules(topology, world.etcd.epochs()),
                        evidence,
                        without,
                        topology.primary())
                .isEmpty();
    }
}
