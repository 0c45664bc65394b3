package io.pgbaton.check;

import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects a check's findings, and the things that it could not determine. Not thread-safe. */
final class Notes {

    private final List<ReadinessFinding> defects = new ArrayList<>();
    private int losses;
    private final List<ReadinessFinding> unknown = new ArrayList<>();

    void add(ReadinessFinding defect) {
        defects.add(defect);
    }

    /**
     * Adds a finding about data loss, which is listed before all other findings of the same
     * severity.
     */
    void addDataLoss(ReadinessFinding defect) {
        defects.add(losses++, defect);
    }

    /**
     * Records something that the check could not determine.
     *
     * @param node the node's name, or {@link ReadinessFinding#CLUSTER}
     * @param text what is unknown, why, and how to find it out
     */
    void unknown(String node, String text) {
        unknown.add(ReadinessFinding.weak(node, text));
    }

    /** Returns the findings, most severe first. */
    List<CheckReport.Finding> findings() {
        return grouped(
                new Readiness(defects).defects(),
                defect ->
                        defect.weight() == ReadinessFinding.Weight.WEAK
                                ? CheckReport.Verdict.WARNING
                                : CheckReport.Verdict.CRITICAL);
    }

    List<CheckReport.Finding> unknown() {
        return grouped(unknown, _ -> CheckReport.Verdict.UNKNOWN);
    }

    /** Merges findings with the same text into one finding that lists all affected nodes. */
    private static List<CheckReport.Finding> grouped(
            List<ReadinessFinding> all, Function<ReadinessFinding, CheckReport.Verdict> severity) {
        return all.stream()
                .collect(
                        Collectors.groupingBy(
                                ReadinessFinding::text, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same ->
                        new CheckReport.Finding(
                                severity.apply(same.getFirst()),
                                same.stream()
                                        .map(ReadinessFinding::node)
                                        .filter(node -> !node.equals(ReadinessFinding.CLUSTER))
                                        .distinct()
                                        .toList(),
                                same.getFirst().text()))
                .toList();
    }
}
