package io.pgbaton.coordinator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Enumerates all moves that are possible in a state of the model. */
final class Moves {

    /** The interleavings of a decider's threads that are tried. */
    enum Choice {
        /**
         * Only the first thread that can continue is run, except for the early fence, which can run
         * at any time.
         */
        IN_TURN,
        /** The threads run in any order. */
        ANY
    }

    /** A move, and the resulting state. */
    record Step(Move move, World world) {}

    private final World world;
    private final Choice choice;
    private final boolean unaware;
    private final Predicate<Move> considered;
    private final List<Step> steps = new ArrayList<>();
    private World scratch;

    private Moves(World world, Choice choice, boolean unaware, Predicate<Move> considered) {
        this.world = world;
        this.choice = choice;
        this.unaware = unaware;
        this.considered = considered;
        this.scratch = world.copy();
    }

    /**
     * Returns the possible moves, with their resulting states.
     *
     * @param unaware whether a decider may continue after it has lost its lease
     * @param considered selects the moves to try
     */
    static List<Step> of(World world, Choice choice, boolean unaware, Predicate<Move> considered) {
        return new Moves(world, choice, unaware, considered).all();
    }

    /**
     * Makes the first possible move that is not an external event: a response to a call, or an
     * internal event on a node. If {@code late} is set, only calls are tried, with their waits
     * timed out.
     *
     * @param happens tries one move, and returns whether it was possible
     * @return whether a move was made
     */
    static boolean withoutFaults(World world, boolean late, Predicate<Move> happens) {
        for (RunningTask proc : world.tasks) {
            for (Call call : proc.calls()) {
                if (happens.test(new Move.Answer(proc.id(), call, late, false, 0))) {
                    return true;
                }
            }
        }
        if (!late) {
            for (Move.Event event : BY_ITSELF) {
                for (int i = 0; i < world.nodes.length; i++) {
                    if (happens.test(Move.OfNode.of(event, i))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private List<Step> all() {
        boolean goesOn = nodes();
        goesOn |= answers();
        waits(!goesOn);
        fromOutside();
        for (Task task : SiteDecider.mayBegin(world)) {
            if (choice == Choice.IN_TURN && isReadByNobody(task)) {
                continue;
            }
            for (int i = 0; i < CallResponses.variants(world, task.what()); i++) {
                attempt(new Move.Begin(task, i));
            }
        }
        return steps;
    }

    /**
     * Returns whether the task is a rule change in the last epoch. Only a later recovery reads the
     * rule, so the search skips such a change.
     */
    private boolean isReadByNobody(Task task) {
        return task.what() == Task.What.CHANGE_RULE && !world.at(task.cluster()).epochLeft();
    }

    private boolean attempt(Move move) {
        if (!considered.test(move) || !move.happen(scratch)) {
            return false;
        }
        NodeEvents.acknowledge(scratch);
        Invariants.check(scratch);
        steps.add(new Step(move, scratch));
        scratch = world.copy();
        return true;
    }

    /** The events that happen on a node without an external cause. */
    static final List<Move.Event> BY_ITSELF =
            List.of(
                    Move.Event.READS_FILES,
                    Move.Event.STARTUP_READS,
                    Move.Event.RECEIVER_ENDS,
                    Move.Event.PAUSES,
                    Move.Event.SENDER_READS,
                    Move.Event.PROMOTED,
                    Move.Event.CONNECTS,
                    Move.Event.FLUSHES,
                    Move.Event.ACKNOWLEDGES);

    /**
     * The internal events except acknowledgements. No move depends on what was acknowledged, and
     * more acknowledgements only make the invariants stricter, so the search acknowledges each
     * commit as early as possible.
     */
    private static final List<Move.Event> EXPLORED =
            BY_ITSELF.stream().filter(event -> event != Move.Event.ACKNOWLEDGES).toList();

    private static final List<Move.Event> OUTSIDE =
            List.of(
                    Move.Event.COMMITS,
                    Move.Event.LOSES_STREAM,
                    Move.Event.DIES_PROMOTING,
                    Move.Event.KILLED,
                    Move.Event.RAISED,
                    Move.Event.STARTS,
                    Move.Event.PREPARED,
                    Move.Event.PREPARED_WITHOUT_ETCD);

    private boolean nodes() {
        boolean any = false;
        for (int i = 0; i < world.nodes.length; i++) {
            for (Move.Event event : EXPLORED) {
                any |= attempt(Move.OfNode.of(event, i));
            }
        }
        return any;
    }

    private void fromOutside() {
        for (int i = 0; i < world.nodes.length; i++) {
            attempt(new Move.Redirect(i));
            for (Move.Event event : OUTSIDE) {
                boolean same =
                        event == Move.Event.PREPARED
                                && (world.nodes[i].up
                                        || world.nodes[i].standby
                                                && !world.nodes[i].limitTooLow()
                                                && world.farEtcd == null
                                                && !ModelDecider.onRecord(world, i));
                if (!same) {
                    attempt(Move.OfNode.of(event, i));
                }
            }
        }
        if (world.farEtcd == null) {
            leases(UnaryOperator.identity());
            return;
        }
        for (Cluster site : world.cluster.sites()) {
            leases(move -> new Move.At(site, move));
            attempt(new Move.At(site, new Move.Stop()));
        }
        attempt(new Move.Link(!world.cut));
    }

    private void leases(UnaryOperator<Move> where) {
        if (world.budget.leases() > 0) {
            attempt(where.apply(new Move.LeaseLost(RunningTask.State.STOPPED)));
            if (unaware && !world.tasks.isEmpty()) {
                attempt(where.apply(new Move.LeaseLost(RunningTask.State.GOES_ON)));
            }
        }
    }

    private boolean answers() {
        boolean any = false;
        for (RunningTask proc : world.tasks) {
            boolean turn = false;
            for (Call call : proc.calls()) {
                boolean free =
                        choice == Choice.ANY
                                || proc.state() == RunningTask.State.STOPPED
                                || call.thread().startsWith(TaskExecution.EARLY_FENCE);
                if (free || !turn) {
                    boolean went = attempt(new Move.Answer(proc.id(), call, false, false, 0));
                    any |= went;
                    turn |= went && !free;
                }
            }
        }
        return any;
    }

    /**
     * Tries timeouts of waiting calls. A timeout is free if nothing else can happen, and otherwise
     * counts against the budget.
     */
    private void waits(boolean free) {
        if (!free && world.budget.delays() == 0) {
            return;
        }
        for (RunningTask proc : world.tasks) {
            if (proc.state() == RunningTask.State.STOPPED) {
                continue;
            }
            for (Call call : proc.calls()) {
                boolean mayWait =
                        call instanceof Call.Ping
                                || call instanceof Call.Query query
                                        && proc.has(query.session())
                                        && query.waits();
                boolean waits =
                        mayWait && CallResponses.answer(scratch, proc, call, false, 0) == null;
                if (waits) {
                    attempt(new Move.Answer(proc.id(), call, true, !free, 0));
                }
            }
        }
    }
}
