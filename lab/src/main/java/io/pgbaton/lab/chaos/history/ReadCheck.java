package io.pgbaton.lab.chaos.history;

import io.pgbaton.lab.chaos.history.Operation.Append;
import io.pgbaton.lab.chaos.history.Operation.Read;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that each read saw only complete transactions, and no data that later disappeared. */
final class ReadCheck {

    private ReadCheck() {}

    static List<Violation> check(List<Read> reads, List<Append> appends, FinalLists lists) {
        Map<Long, Append> byElement = new HashMap<>();
        appends.forEach(append -> byElement.put(append.id(), append));
        int newest =
                appends.stream()
                        .filter(append -> append.ending() == Ending.OK)
                        .mapToInt(append -> timeline(append))
                        .max()
                        .orElse(0);
        List<Violation> found = new ArrayList<>();
        for (Read read : reads) {
            read.seen()
                    .forEach((list, seen) -> {
                        vanished(read, list, seen, lists, byElement)
                                .filter(_ -> !atAnOldPrimary(read, newest))
                                .ifPresent(found::add);
                        torn(read, list, seen, byElement).ifPresent(found::add);
                    });
        }
        return found;
    }

    /**
     * Returns whether a read went directly to a former primary. Terminating a session that waits
     * for a standby makes its commit visible there, although it was never acknowledged
     * (docs/start/guarantees.md, limits). {@link PresenceCheck} detects the loss of acknowledged
     * commits.
     */
    private static boolean atAnOldPrimary(Read read, int newest) {
        return read.route() == Route.DIRECT && timeline(read) < newest;
    }

    private static int timeline(Operation operation) {
        AnsweringServer server = operation.place();
        return server == null ? 0 : server.timeline();
    }

    private static Optional<Violation> vanished(
            Read read, int list, List<Long> seen, FinalLists lists, Map<Long, Append> byElement) {
        List<Long> last = lists.elements(list);
        for (int i = 0; i < seen.size(); i++) {
            if (i >= last.size() || !seen.get(i).equals(last.get(i))) {
                return Optional.of(
                        new Violation(
                                Kind.VANISHED_READ,
                                "%s saw element %d at index %d of list %d, but the final list has %s there; the element came from %s"
                                        .formatted(
                                                read,
                                                seen.get(i),
                                                i,
                                                list,
                                                i < last.size() ? last.get(i) : "nothing",
                                                byElement.get(seen.get(i)))));
            }
        }
        return Optional.empty();
    }

    private static Optional<Violation> torn(
            Read read, int list, List<Long> seen, Map<Long, Append> byElement) {
        for (long element : seen) {
            Append append = byElement.get(element);
            if (append == null) {
                continue;
            }
            for (int other : append.lists()) {
                List<Long> there = read.seen().get(other);
                if (there != null && !there.contains(element)) {
                    return Optional.of(
                            new Violation(
                                    Kind.TORN_TRANSACTION,
                                    "%s saw an append in list %d but not in list %d: %s"
                                            .formatted(read, list, other, append)));
                }
            }
        }
        return Optional.empty();
    }
}
