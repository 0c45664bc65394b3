package io.pgbaton.coordinator.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches all states that are reachable from a start state, breadth-first, so that the first
 * violation found has a shortest trace.
 */
final class Explorer {

    private final int bound;
    private final boolean unaware;
    private final Set<Integer> lost;
    private final int healEach;
    private final Predicate<Move> considered;
    private final long began = System.nanoTime();
    private final Hashes seen = new Hashes();
    private final Queue<Reached> next = new ArrayDeque<>();

    /** A state, and the moves that led to it. */
    private record Reached(World world, @Nullable Way way) {}

    private record Way(@Nullable Way before, Move move) {}

    /**
     * The result of a search.
     *
     * @param complete whether all reachable states were visited
     * @param violation the violation that was found, or null
     * @param trace the moves that lead to the violation
     */
    record Found(
            int worlds,
            long moves,
            boolean complete,
            @Nullable String violation,
            List<Move> trace,
            @Nullable World at,
            int executions,
            long runs,
            double seconds) {

        String description() {
            StringBuilder text = new StringBuilder();
            text.append(
                    "%d worlds, %d moves, %d courses, %d runs, %.1f s%s%n"
                            .formatted(
                                    worlds,
                                    moves,
                                    executions,
                                    runs,
                                    seconds,
                                    complete ? ", complete" : ""));
            if (violation != null) {
                text.append("VIOLATION: ").append(violation).append('\n');
                for (int i = 0; i < trace.size(); i++) {
                    text.append("%4d. %s%n".formatted(i + 1, trace.get(i)));
                }
                text.append(at);
            }
            return text.toString();
        }
    }

    /**
     * Creates an explorer.
     *
     * @param bound the maximum number of states
     * @param unaware whether a decider may continue after it has lost its lease
     * @param lost the nodes that stay down when the faults stop
     * @param healEach the interval, in states, at which to check that the cluster recovers; 0 for
     *     never
     * @param considered selects the moves to explore
     */
    Explorer(
            int bound,
            boolean unaware,
            Set<Integer> lost,
            int healEach,
            Predicate<Move> considered) {
        this.bound = bound;
        this.unaware = unaware;
        this.lost = lost;
        this.healEach = healEach;
        this.considered = considered;
    }

    Found from(World start) {
        long moves = 0;
        seen.add(start.hash());
        next.add(new Reached(start, null));
        while (!next.isEmpty()) {
            Reached here = next.remove();
            for (Moves.Step step :
                    Moves.of(here.world(), Moves.Choice.IN_TURN, unaware, considered)) {
                moves++;
                World world = step.world();
                if (world.violation == null && !seen.add(world.hash())) {
                    continue;
                }
                Reached there = new Reached(world, new Way(here.way(), step.move()));
                String wrong = world.violation;
                if (wrong == null && healEach > 0 && seen.size() % healEach == 0) {
                    wrong = deadEnd(world);
                }
                if (wrong != null) {
                    return found(moves, false, wrong, there);
                }
                next.add(there);
            }
            if (seen.size() > bound) {
                return found(moves, false, null, here);
            }
        }
        return found(moves, true, null, new Reached(start, null));
    }

    private @Nullable String deadEnd(World world) {
        RecoveryWithoutFaults.End end = RecoveryWithoutFaults.of(world, lost);
        return end.serves() || end.isKnownDeadEnd()
                ? null
                : "it cannot become healthy again: "
                        + String.join("\n   then ", end.steps())
                        + "\n"
                        + end.world();
    }

    private Found found(long moves, boolean complete, @Nullable String wrong, Reached at) {
        List<Move> trace = new ArrayList<>();
        for (Way way = at.way(); way != null; way = way.before()) {
            trace.add(way.move());
        }
        Collections.reverse(trace);
        return new Found(
                seen.size(),
                moves,
                complete,
                wrong,
                trace,
                at.world(),
                at.world().cluster.book.size(),
                at.world().cluster.book.runs(),
                (System.nanoTime() - began) / 1e9);
    }
}
