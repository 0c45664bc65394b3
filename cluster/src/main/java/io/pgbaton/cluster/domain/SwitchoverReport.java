package io.pgbaton.cluster.domain;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What stands for and against a switchover, before anything is touched.
 *
 * @param from the primary
 * @param to the node that would take the role; null: none can
 * @param checks in the order in which a person would ask
 */
public record SwitchoverReport(String from, @Nullable String to, List<Check> checks) {

    /** The check that says what only the switchover itself shows. */
    public static final String UNKNOWN = "not known";

    /**
     * One thing that was looked at.
     *
     * @param name what, in one or two words
     * @param passed whether it lets a switchover begin
     * @param detail what was found
     */
    public record Check(String name, boolean passed, String detail) {}

    public SwitchoverReport {
        checks = List.copyOf(checks);
    }

    /** This report with one more check. */
    public SwitchoverReport with(Check check) {
        return new SwitchoverReport(
                from, to, Stream.concat(checks.stream(), Stream.of(check)).toList());
    }

    /** The checks that failed. */
    public List<Check> objections() {
        return checks.stream().filter(check -> !check.passed()).toList();
    }

    /** Whether something is not known that may stand against it. */
    public boolean hasUnknown() {
        return checks.stream().anyMatch(check -> check.name().equals(UNKNOWN));
    }

    /** What was found, by the names of these checks. */
    public static SortedMap<String, String> details(List<Check> checks) {
        SortedMap<String, String> details = new TreeMap<>();
        checks.forEach(check -> details.put(check.name(), check.detail()));
        return details;
    }
}
