package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A scripted history of the model. Everything proceeds without faults, except for the events that
 * the script injects and the moves that it blocks. Moves are selected by their text in a trace.
 */
final class Scenario {

    private static final int LONGEST = 2000;
    private static final Budget PLENTY =
            Budget.epochs(9).commits(9).kills(9).leases(9).drops(9).rules(9).switchovers(9);

    private final List<Predicate<String>> held = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private World world;

    private Scenario(World world) {
        this.world = world;
    }

    /**
     * Returns a scenario with a cluster in epoch 1, p as its primary, and a generous budget of
     * faults.
     */
    static Scenario in(WorldSetup setup) {
        return new Scenario(
                World.of(new Cluster(setup, TaskExecution.Cache.remembering()), PLENTY));
    }

    /** Returns a scenario that continues from the final state of another history. */
    static Scenario from(World end) {
        World world = end.copy();
        world.budget = PLENTY;
        return new Scenario(world);
    }

    /** Blocks, from now on, every move whose text contains all of these words. */
    Scenario block(String... words) {
        List<String> all = List.of(words);
        held.add(text -> all.stream().allMatch(text::contains));
        return this;
    }

    /** Unblocks all moves. */
    Scenario unblock() {
        held.clear();
        return this;
    }

    /** Removes a standby's upstream server, as if it had never had one. */
    Scenario detached(String node) {
        Node standby = world.change(index(node));
        standby.disconnect();
        standby.fileUpstream = Node.Upstream.NONE;
        standby.upstream = Node.Upstream.NONE;
        standby.followed = Node.Upstream.NONE;
        return this;
    }

    /** Applies an event to a node, if that is possible. */
    Scenario event(Move.Event event, String node) {
        happen(new Move.OfNode(event, index(node)));
        return this;
    }

    /** Selects the site whose decider the following steps refer to. */
    Scenario at(String site) {
        world = world.at(world.cluster.site.equals(site) ? world.cluster : world.cluster.remote);
        return this;
    }

    /** Makes a node's address point to an old copy of the node, or to the node again. */
    Scenario redirect(String node) {
        happen(new Move.Redirect(index(node)));
        return this;
    }

    /** Cuts or restores the link between the sites. */
    Scenario cut(boolean cut) {
        happen(new Move.Link(cut));
        return this;
    }

    /** Starts the last task of this kind that the decider may start, if there is one. */
    Scenario beginIfAllowed(Task.What what) {
        return beginIfAllowed(what, "");
    }

    /**
     * Starts the last task of this kind for this node that the decider may start, if there is one.
     * An empty name matches any node.
     */
    Scenario beginIfAllowed(Task.What what, String node) {
        SiteDecider.mayBegin(world).stream()
                .filter(task -> task.cluster() == world.cluster && task.what() == what)
                .filter(task -> node.isEmpty() || task.node().equals(node))
                .reduce((first, last) -> last)
                .ifPresent(task -> happen(new Move.Begin(task, 0)));
        return this;
    }

    /** Makes the decider lose its lease. */
    Scenario deposed(RunningTask.State fate) {
        happen(new Move.LeaseLost(fate));
        return this;
    }

    /** Makes the decider start a task. */
    Scenario begin(Task.What what, String node) {
        return begin(what, node, 0);
    }

    /**
     * Makes the decider start a task for which etcd has several possible responses.
     *
     * @param variant selects the response
     */
    Scenario begin(Task.What what, String node, int variant) {
        return begin(
                new Task(world.cluster, world.etcd.token(), what, node, List.of(), false), variant);
    }

    /** Makes the decider start a rule change. */
    Scenario changeRule(String n, String... voters) {
        List<String> rule = new ArrayList<>(List.of(n));
        rule.addAll(List.of(voters));
        Task task =
                new Task(world.cluster, world.etcd.token(), Task.What.CHANGE_RULE, "", rule, false);
        return begin(task, 0);
    }

    /**
     * Starts a task. A task that abandons a candidate is started only if the dry check allows it.
     */
    private Scenario begin(Task task, int variant) {
        if (task.what() == Task.What.ABANDON && !ModelDecider.mayBegin(world).contains(task)) {
            return this;
        }
        happen(new Move.Begin(task, variant));
        return this;
    }

    /** Runs until only blocked moves are left. */
    Scenario run() {
        return until(w -> false);
    }

    /** Runs until the condition is true, or only blocked moves are left. */
    Scenario until(Predicate<World> condition) {
        for (int i = 0; i < LONGEST && world.violation == null; i++) {
            if (condition.test(world) || !goesOn()) {
                return this;
            }
        }
        assertThat(world.violation).as("goes on for ever\n" + description()).isNotNull();
        return this;
    }

    /** Runs until the journal is in this phase. */
    Scenario until(RecoveryPhase phase) {
        return until(w -> w.etcd.open().map(Journal::phase).filter(phase::equals).isPresent());
    }

    private boolean goesOn() {
        for (int round = 0; round < 2; round++) {
            if (Moves.withoutFaults(world, round == 1, move -> isFree(move) && happen(move))) {
                return true;
            }
        }
        return false;
    }

    private boolean isFree(Move move) {
        return held.stream().noneMatch(h -> h.test(move.toString()));
    }

    private boolean happen(Move move) {
        if (world.violation != null) {
            return false;
        }
        World next = world.copy();
        boolean came = move.happen(next);
        if (came) {
            Invariants.check(next);
            world = next;
            steps.add(move.toString());
        }
        return came;
    }

    World world() {
        return world;
    }

    /** Returns the violation that has occurred, or an empty string. */
    String violation() {
        return world.violation == null ? "" : world.violation;
    }

    /** Stops the faults and lets the cluster recover. The given nodes never come back. */
    RecoveryWithoutFaults.End healed(String... lost) {
        return RecoveryWithoutFaults.of(
                world, Set.copyOf(List.of(lost).stream().map(this::index).toList()));
    }

    String description() {
        return String.join("\n", steps) + "\n" + world;
    }

    private int index(String node) {
        return world.cluster.index(node);
    }
}
