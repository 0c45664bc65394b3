package io.pgbaton.cluster.domain.request;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a switchover's pre-flight checks, which run before anything is changed.
 *
 * @param from the current primary
 * @param to the node that would be promoted; null if no node can be
 * @param checks the checks, in the order in which an operator would review them
 */
public record SwitchoverReport(String from, @Nullable String to, List<Check> checks) {

    /** The name of a check whose result cannot be known until the switchover actually runs. */
    public static final String UNKNOWN = "not known";

    /**
     * The result of one pre-flight check.
     *
     * @param name what was checked, in one or two words
     * @param passed whether the result allows the switchover to start
     * @param detail what the check found
     */
    public record Check(String name, boolean passed, String detail) {}

    public SwitchoverReport {
        checks = List.copyOf(checks);
    }

    /** Returns a copy of this report with one more check. */
    public SwitchoverReport with(Check check) {
        return new SwitchoverReport(
                from, to, Stream.concat(checks.stream(), Stream.of(check)).toList());
    }

    /** Returns the pre-flight checks that failed. */
    public List<Check> failedChecks() {
        return checks.stream().filter(check -> !check.passed()).toList();
    }

    /**
     * Returns whether the report includes a possible problem that could not be checked in advance.
     */
    public boolean hasUnknown() {
        return checks.stream().anyMatch(check -> check.name().equals(UNKNOWN));
    }

    /** Returns the details of the given checks, keyed by check name. */
    public static SortedMap<String, String> details(List<Check> checks) {
        SortedMap<String, String> details = new TreeMap<>();
        checks.forEach(check -> details.put(check.name(), check.detail()));
        return details;
    }
}
