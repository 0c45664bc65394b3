package io.pgbaton.lab.chaos.history;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Finds, among the operations that ended before a given one was invoked, the one with the highest
 * value of a measure. Queries must be made in order of invocation time.
 */
final class Precedence<T extends Operation> {
    private final Deque<T> byEnd;
    private final ToIntFunction<T> measure;
    private Optional<T> furthest = Optional.empty();

    Precedence(List<T> operations, ToIntFunction<T> measure) {
        this.byEnd =
                new ArrayDeque<>(
                        operations.stream()
                                .sorted(Comparator.comparingLong(Operation::ended))
                                .toList());
        this.measure = measure;
    }

    /**
     * Returns the highest-valued operation that precedes the given one, which must not have been
     * invoked earlier than the previous argument.
     */
    Optional<T> before(Operation later) {
        while (!byEnd.isEmpty() && byEnd.getFirst().precedes(later)) {
            T next = byEnd.removeFirst();
            if (furthest.isEmpty()
                    || measure.applyAsInt(next) > measure.applyAsInt(furthest.get())) {
                furthest = Optional.of(next);
            }
        }
        return furthest;
    }
}
