package io.pgbaton.coordinator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One long random history. Events happen in any order, and deciders may continue after losing their
 * lease. At the end the faults stop, and the cluster must recover.
 */
final class ModelHistory {

    private final World world;
    private final Random random;
    private final List<Move> trace = new ArrayList<>();

    /** The tasks that may be started, cached until the next move; null if not yet computed. */
    private @Nullable List<Task> mayBegin;

    private ModelHistory(World world, long seed) {
        this.world = world;
        this.random = new Random(seed);
    }

    /**
     * The result of a history.
     *
     * @param violation the violation that occurred, or null
     * @param serves whether the cluster recovered, so that its primary acknowledges commits
     * @param whole whether every node follows that primary
     * @param needsAPerson see {@link RecoveryWithoutFaults.End#isKnownDeadEnd}
     */
    record End(
            @Nullable String violation,
            boolean serves,
            boolean whole,
            boolean needsAPerson,
            List<Move> trace,
            World world,
            List<Object> healing) {

        String description() {
            StringBuilder text = new StringBuilder();
            text.append(violation == null ? "it cannot become healthy again" : violation);
            text.append('\n');
            for (int i = 0; i < trace.size(); i++) {
                text.append("%4d. %s%n".formatted(i + 1, trace.get(i)));
            }
            text.append("      the faults stop\n");
            healing.forEach(step -> text.append("      ").append(step).append('\n'));
            return text.append(world).toString();
        }
    }

    /** Plays one history with the given seed and number of moves. */
    static End of(World start, long seed, int moves) {
        return new ModelHistory(start.copy(), seed).run(moves);
    }

    private End run(int moves) {
        for (int i = 0; i < moves; i++) {
            Move move = any();
            if (move == null) {
                break;
            }
            trace.add(move);
            Invariants.check(world);
            if (world.violation != null) {
                return new End(world.violation, false, false, false, trace, world, List.of());
            }
        }
        RecoveryWithoutFaults.End end = RecoveryWithoutFaults.of(world, Set.of());
        return new End(
                end.world().violation,
                end.serves(),
                end.allFollow(),
                end.isKnownDeadEnd(),
                trace,
                end.world(),
                end.moves());
    }

    /**
     * Makes a random move and returns it. Returns null in the unlikely case that no attempt finds a
     * possible move.
     */
    private @Nullable Move any() {
        mayBegin = null;
        for (int attempt = 0; attempt < 1000; attempt++) {
            Move move = proposed();
            if (move != null && !isPutOff(move) && move.happen(world)) {
                return move;
            }
        }
        return null;
    }

    /**
     * Returns whether to skip a move. A site switchover takes many moves, so moves that would
     * exhaust the budget before it, or end it at once, are usually skipped.
     */
    private boolean isPutOff(Move move) {
        if (world.farEtcd == null) {
            return false;
        }
        int oneIn =
                switch (move) {
                    case Move.Begin(Task task, int _) ->
                            switch (task.what()) {
                                case RECOVER ->
                                        world.nodes[world.at(task.cluster()).primary()].up ? 20 : 1;
                                case SWITCH_OVER, SUSPECT, ABANDON -> 20;
                                case KEEP -> 12;
                                case STOP_AWAITING -> 4;
                                default -> 1;
                            };
                    case Move.OfNode(Move.Event event, int _) ->
                            switch (event) {
                                case KILLED, LOSES_STREAM, COMMITS -> 8;
                                default -> 1;
                            };
                    case Move.At(Cluster _, Move there) -> there instanceof Move.Stop ? 1 : 8;
                    case Move.Link(boolean cut) -> cut ? 8 : 1;
                    default -> 1;
                };
        return random.nextInt(oneIn) > 0;
    }

    private @Nullable Move proposed() {
        int dice = random.nextInt(100);
        if (dice < 45) {
            return answer(dice < 2);
        }
        if (dice < 85) {
            List<Move.Event> events = Moves.BY_ITSELF;
            return Move.OfNode.of(events.get(random.nextInt(events.size())), node());
        }
        if (dice < 90) {
            return Move.OfNode.of(Move.Event.COMMITS, node());
        }
        if (dice < 93) {
            return begin();
        }
        return fault();
    }

    private @Nullable Move fault() {
        return switch (random.nextInt(24)) {
            case 0 -> Move.OfNode.of(Move.Event.KILLED, node());
            case 1 -> Move.OfNode.of(Move.Event.DIES_PROMOTING, node());
            case 2 -> Move.OfNode.of(Move.Event.LOSES_STREAM, node());
            case 3 ->
                    world.budget.leases() > 0
                            ? somewhere(new Move.LeaseLost(RunningTask.State.STOPPED))
                            : null;
            case 4 ->
                    world.budget.leases() > 0
                            ? somewhere(new Move.LeaseLost(RunningTask.State.GOES_ON))
                            : null;
            case 5, 6, 7 -> Move.OfNode.of(Move.Event.STARTS, node());
            case 8, 9, 10 -> Move.OfNode.of(Move.Event.PREPARED, node());
            case 11 -> world.farEtcd == null ? null : new Move.Link(true);
            case 12, 13, 14 -> new Move.Link(false);
            case 15, 16 -> somewhere(new Move.Stop());
            case 17, 18 -> world.cluster.setup.copies() ? new Move.Redirect(node()) : null;
            case 19, 20, 21, 22, 23 -> Move.OfNode.of(Move.Event.RAISED, node());
            default -> null;
        };
    }

    private Move somewhere(Move move) {
        return world.farEtcd == null
                ? move
                : new Move.At(random.nextBoolean() ? world.cluster : world.cluster.remote, move);
    }

    private int node() {
        return random.nextInt(world.nodes.length);
    }

    private @Nullable Move answer(boolean late) {
        if (world.tasks.isEmpty()) {
            return null;
        }
        RunningTask proc = world.tasks.get(random.nextInt(world.tasks.size()));
        List<Call> calls = proc.calls();
        Call call = calls.get(random.nextInt(calls.size()));
        return new Move.Answer(proc.id(), call, late && waits(proc, call), false, 0);
    }

    private boolean waits(RunningTask proc, Call call) {
        return proc.state() != RunningTask.State.STOPPED
                && call instanceof Call.Query query
                && proc.has(query.session())
                && query.waits()
                && CallResponses.answer(world, proc, call, false, 0) == null;
    }

    private @Nullable Move begin() {
        if (mayBegin == null) {
            mayBegin = SiteDecider.mayBegin(world);
        }
        List<Task> tasks = mayBegin;
        if (tasks.isEmpty()) {
            return null;
        }
        Task task = tasks.get(random.nextInt(tasks.size()));
        return new Move.Begin(task, random.nextInt(CallResponses.variants(world, task.what())));
    }
}
