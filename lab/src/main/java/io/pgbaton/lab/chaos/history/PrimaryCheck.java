package io.pgbaton.lab.chaos.history;

import io.pgbaton.lab.chaos.history.Operation.Append;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Checks for split-brain: only one node may acknowledge writes at a time. A new primary has a
 * higher timeline, and each timeline has one primary.
 *
 * <p>Each major version has its own timelines and is checked separately. If both sides of an
 * upgrade accepted writes, some appends would be missing from the final lists.
 */
final class PrimaryCheck {

    private PrimaryCheck() {}

    static List<Violation> check(List<Append> appends) {
        return appends.stream()
                .filter(append -> append.ending() == Ending.OK && append.place() != null)
                .sorted(Comparator.comparingLong(Append::invoked))
                .collect(Collectors.groupingBy(append -> place(append).major()))
                .values()
                .stream()
                .flatMap(acknowledged -> among(acknowledged).stream())
                .toList();
    }

    private static List<Violation> among(List<Append> acknowledged) {
        List<Violation> found = new ArrayList<>();
        Map<Integer, Append> owners = new HashMap<>();
        Precedence<Append> newest = new Precedence<>(acknowledged, PrimaryCheck::timeline);
        for (Append later : acknowledged) {
            Append owner = owners.putIfAbsent(timeline(later), later);
            if (owner != null && !node(owner).equals(node(later))) {
                found.add(violation(later, owner));
            }
            newest.before(later)
                    .filter(earlier -> timeline(earlier) > timeline(later))
                    .ifPresent(earlier -> found.add(violation(later, earlier)));
        }
        return found;
    }

    private static Violation violation(Append later, Append earlier) {
        return new Violation(
                Kind.TWO_PRIMARIES, "%s was acknowledged after %s".formatted(later, earlier));
    }

    private static int timeline(Append append) {
        return place(append).timeline();
    }

    private static String node(Append append) {
        return place(append).node();
    }

    private static AnsweringServer place(Append append) {
        return Objects.requireNonNull(append.place());
    }
}
