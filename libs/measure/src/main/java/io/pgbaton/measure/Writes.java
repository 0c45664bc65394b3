package io.pgbaton.measure;

import io.pgbaton.measure.Attempt.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of all writers, and the statistics derived from them. Performs no I/O. Times are
 * nanoseconds of the monotonic clock.
 *
 * @param byWriter the attempts of writer 1, 2, ..., each list in order
 */
record Writes(List<List<Attempt>> byWriter) {

    private static final long MILLI = 1_000_000;

    /**
     * The key times of a measurement.
     *
     * @param ordered just before the switchover was requested
     * @param ended just after the switchover was known to have ended
     * @param stopped when the last writer had stopped
     */
    record Moments(long ordered, long ended, long stopped) {}

    Optional<Attempt> firstFailure() {
        return all().filter(a -> !a.acknowledged())
                .min(Comparator.comparingLong(Attempt::endedNanos));
    }

    /**
     * Returns whether every writer has been committing without an error for at least the given
     * span.
     *
     * @param since attempts that ended before this time do not count
     * @param timeline commits on a lower timeline do not count
     */
    boolean steady(long since, int timeline, Duration span) {
        return byWriter.stream()
                .map(tries ->
                        tries.reversed().stream()
                                .takeWhile(a -> committedSince(a, since, timeline))
                                .toList())
                .allMatch(run ->
                        run.size() > 1
                                && run.getFirst().endedNanos() - run.getLast().endedNanos()
                                        >= span.toNanos());
    }

    private static boolean committedSince(Attempt attempt, long since, int timeline) {
        return attempt.acknowledged()
                && attempt.endedNanos() - since >= 0
                && attempt.timeline() >= timeline;
    }

    /**
     * Returns the number of writers whose last attempt was acknowledged on a timeline other than
     * the given one.
     */
    long countOnOtherTimeline(int timeline) {
        return byWriter.stream()
                .map(List::getLast)
                .filter(last -> last.acknowledged() && last.timeline() != timeline)
                .count();
    }

    /**
     * Computes the statistics. The writers must have been {@link #steady} before the switchover was
     * requested.
     *
     * @param newTimeline the new primary's timeline; null if no new primary is confirmed
     * @param rows the rows on the primary afterwards; null if they could not be read
     */
    ClientFigures statistics(
            Moments at, @Nullable Integer newTimeline, @Nullable Set<String> rows) {
        List<Long> before = new ArrayList<>();
        long longest = 0;
        boolean open = false;
        for (List<Attempt> tries : byWriter) {
            List<Long> commits =
                    tries.stream().filter(Attempt::acknowledged).map(Attempt::endedNanos).toList();
            for (int i = 1; i < commits.size(); i++) {
                long gap = commits.get(i) - commits.get(i - 1);
                if (commits.get(i) - at.ordered() < 0) {
                    before.add(gap);
                } else {
                    longest = Math.max(longest, gap);
                }
            }
            if (!committedSince(tries.getLast(), at.ended(), 0)) {
                open = true;
                longest = Math.max(longest, at.stopped() - commits.getLast());
            }
        }
        Collections.sort(before);
        return new ClientFigures(
                byWriter.size(),
                count(Attempt::acknowledged),
                newTimeline == null
                        ? null
                        : count(a -> a.acknowledged() && a.timeline() == newTimeline),
                open ? null : millis(longest),
                open ? millis(longest) : null,
                millis(before.get(before.size() / 2)),
                millis(before.getLast()),
                count(Writes::failedStatement),
                count(a -> a.outcome() == Outcome.UNKNOWN),
                rows == null ? null : count(Writes::failedStatement, rows::contains),
                count(a -> a.outcome() == Outcome.NO_LOGIN),
                rows == null ? null : count(Attempt::acknowledged, row -> !rows.contains(row)),
                Stream.concat(errors(false), errors(true)).toList());
    }

    private static boolean failedStatement(Attempt attempt) {
        return attempt.outcome() == Outcome.FAILED || attempt.outcome() == Outcome.UNKNOWN;
    }

    private Stream<ClientFigures.ErrorCount> errors(boolean login) {
        Map<String, Integer> counts = new TreeMap<>();
        all().filter(a -> login ? a.outcome() == Outcome.NO_LOGIN : failedStatement(a))
                .forEach(a -> counts.merge(a.error(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(e -> new ClientFigures.ErrorCount(e.getKey(), login, e.getValue()))
                .sorted(Comparator.comparingInt(ClientFigures.ErrorCount::count).reversed());
    }

    private int count(Predicate<Attempt> which) {
        return (int) all().filter(which).count();
    }

    private int count(Predicate<Attempt> which, Predicate<String> row) {
        int count = 0;
        for (int i = 0; i < byWriter.size(); i++) {
            for (Attempt attempt : byWriter.get(i)) {
                if (which.test(attempt) && row.test(ScratchTable.row(i + 1, attempt.number()))) {
                    count++;
                }
            }
        }
        return count;
    }

    private Stream<Attempt> all() {
        return byWriter.stream().flatMap(List::stream);
    }

    private static long millis(long nanos) {
        return Math.ceilDiv(nanos, MILLI);
    }
}
