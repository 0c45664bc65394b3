package io.pgbaton.lab.chaos.history;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One client transaction, from its invocation to its response. */
public sealed interface Operation {

    /** Returns the id, which is unique within the history. */
    long id();

    /** Returns the number of the client. Each client runs one operation at a time. */
    int client();

    Route route();

    /**
     * Returns the invocation time, in nanoseconds of the monotonic clock since the history began.
     */
    long invoked();

    /**
     * Returns the time at which the client learned the outcome, on the same clock as {@link
     * #invoked}.
     */
    long ended();

    Ending ending();

    /** Returns the server that responded, or null if none did. */
    @Nullable AnsweringServer place();

    /** Returns a completed copy of this operation. */
    Operation ended(long now, Ending how, @Nullable AnsweringServer by);

    /**
     * Returns whether this operation ended before another was invoked, in which case the other must
     * see its effect.
     */
    default boolean precedes(Operation other) {
        return ended() < other.invoked();
    }

    /**
     * An operation that appends its own id to several lists in one transaction.
     *
     * @param lists the keys of the lists, in ascending order
     */
    record Append(
            long id,
            int client,
            Route route,
            long invoked,
            long ended,
            Ending ending,
            @Nullable AnsweringServer place,
            List<Integer> lists)
            implements Operation {
        public Append {
            lists = List.copyOf(lists);
        }

        /** Creates an append that has just been invoked. */
        static Append asked(long id, int client, Route route, long now, List<Integer> lists) {
            return new Append(id, client, route, now, Long.MAX_VALUE, Ending.INFO, null, lists);
        }

        @Override
        public Append ended(long now, Ending how, @Nullable AnsweringServer by) {
            return new Append(id, client, route, invoked, now, how, by, lists);
        }

        @Override
        public String toString() {
            return "append %d to %s (client %d, %s, %s%s)"
                    .formatted(
                            id, lists, client, route, ending, place == null ? "" : " by " + place);
        }
    }

    /**
     * An operation that reads several lists in one statement.
     *
     * @param seen the elements of each requested list, in order; empty unless the read succeeded
     */
    record Read(
            long id,
            int client,
            Route route,
            long invoked,
            long ended,
            Ending ending,
            @Nullable AnsweringServer place,
            Map<Integer, List<Long>> seen)
            implements Operation {
        public Read {
            Map<Integer, List<Long>> copy = new TreeMap<>();
            seen.forEach((list, elements) -> copy.put(list, List.copyOf(elements)));
            seen = Map.copyOf(copy);
        }

        /** Creates a read that has just been invoked. */
        static Read asked(long id, int client, Route route, long now) {
            return new Read(id, client, route, now, Long.MAX_VALUE, Ending.INFO, null, Map.of());
        }

        @Override
        public Read ended(long now, Ending how, @Nullable AnsweringServer by) {
            return new Read(id, client, route, invoked, now, how, by, seen);
        }

        /** Returns a copy of this read with its result. */
        Read with(Map<Integer, List<Long>> lists) {
            return new Read(id, client, route, invoked, ended, ending, place, lists);
        }

        @Override
        public String toString() {
            return "read %d of %s (client %d, %s%s)"
                    .formatted(
                            id,
                            new TreeMap<>(seen).keySet(),
                            client,
                            route,
                            place == null ? "" : " by " + place);
        }
    }
}
