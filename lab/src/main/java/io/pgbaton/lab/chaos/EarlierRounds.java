package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import io.pgbaton.lab.load.LoadClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The final data of a lab's earlier rounds, which must survive all later rounds. Stores only the
 * acknowledged data, about 20 kB per round.
 */
final class EarlierRounds {
    private final Map<Integer, List<Long>> lists = new HashMap<>();
    private final List<long[]> inserts = new ArrayList<>();

    /**
     * Records the final data of a round.
     *
     * @param finals the round's lists
     * @param acknowledgedIds the ids of the round's acknowledged inserts
     */
    void keep(Map<Integer, List<Long>> finals, long[] acknowledgedIds) {
        lists.putAll(finals);
        inserts.add(acknowledgedIds);
    }

    /** Returns violations for the recorded data that is now missing on the primary. */
    List<Violation> check(Connection primary) throws SQLException {
        List<Violation> found = new ArrayList<>(compare(lists, everything(primary)));
        long lost = 0;
        for (long[] ids : inserts) {
            lost += LoadClient.missing(primary, ids).size();
        }
        if (lost > 0) {
            found.add(
                    new Violation(
                            Kind.LOST_HISTORY,
                            lost + " acknowledged inserts of earlier rounds are missing"));
        }
        return found;
    }

    /**
     * Returns a violation for each list that has shrunk or changed. A list may have grown through
     * an append whose outcome was unknown.
     */
    static List<Violation> compare(
            Map<Integer, List<Long>> before, Map<Integer, List<Long>> after) {
        List<Violation> found = new ArrayList<>();
        before.forEach((list, elements) -> {
            List<Long> now = after.getOrDefault(list, List.of());
            if (now.size() < elements.size() || !now.subList(0, elements.size()).equals(elements)) {
                found.add(
                        new Violation(
                                Kind.LOST_HISTORY,
                                "list %d was %s and is now %s".formatted(list, elements, now)));
            }
        });
        return found;
    }

    private static Map<Integer, List<Long>> everything(Connection primary) throws SQLException {
        return Lists.between(primary, 0, Integer.MAX_VALUE);
    }
}
