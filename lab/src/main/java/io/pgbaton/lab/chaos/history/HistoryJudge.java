package io.pgbaton.lab.chaos.history;

import io.pgbaton.lab.chaos.history.Operation.Append;
import io.pgbaton.lab.chaos.history.Operation.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Verifies a history of appends and reads against the final contents of the lists, after all
 * clients have stopped. A pure function.
 *
 * <p>A list grows only at its end, and each element is appended once. The final list therefore
 * gives the order of all commits. Each read must have seen a prefix of it, and the prefix's length
 * shows which commits the read missed. All clients run in one process, so one monotonic clock
 * defines real time.
 */
public final class HistoryJudge {

    private HistoryJudge() {}

    /**
     * Runs all checks on a history.
     *
     * @param operations all operations, in any order
     * @param finals the final elements of each list, in order; an absent list is empty
     */
    public static HistoryJudgement judge(
            List<? extends Operation> operations, Map<Integer, List<Long>> finals) {
        List<Append> appends = only(Append.class, operations);
        List<Read> reads =
                only(Read.class, operations).stream()
                        .filter(read -> read.ending() == Ending.OK)
                        .toList();
        FinalLists lists = new FinalLists(finals);
        List<Violation> found = new ArrayList<>();
        found.addAll(PresenceCheck.check(appends, lists));
        found.addAll(ReadCheck.check(reads, appends, lists));
        found.addAll(OrderCheck.check(appends, lists));
        found.addAll(PrimaryCheck.check(appends));
        StaleReads stale = StaleReads.among(reads, appends, lists);
        found.addAll(stale.violations());
        return new HistoryJudgement(
                found,
                appends.stream().filter(append -> append.ending() == Ending.OK).count(),
                reads.size(),
                operations.stream().filter(op -> op.ending() == Ending.INFO).count(),
                stale.uncovered());
    }

    private static <T extends Operation> List<T> only(
            Class<T> type, List<? extends Operation> operations) {
        return operations.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
