package io.pgbaton.lab.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * What the clients noticed.
 *
 * @param connections how many clients wrote
 * @param acknowledged inserts that were acknowledged, from the start on
 * @param failedStatements inserts that ended in an error (their outcome is unknown)
 * @param failedConnects connects that failed
 * @param writeGap the longest time without an acknowledgement on any connection
 * @param worstConnectionGap the longest time that a single connection went without one
 * @param errors how often each error was seen
 */
public record LoadReport(
        int connections,
        long acknowledged,
        long failedStatements,
        long failedConnects,
        Duration writeGap,
        Duration worstConnectionGap,
        Map<String, Integer> errors) {

    public LoadReport {
        errors = Map.copyOf(errors);
    }

    /** Of these clients and others together; the gaps are those of whoever waited longer. */
    public LoadReport and(LoadReport other) {
        Map<String, Integer> all = new HashMap<>(errors);
        other.errors.forEach((error, times) -> all.merge(error, times, Integer::sum));
        return new LoadReport(
                connections + other.connections,
                acknowledged + other.acknowledged,
                failedStatements + other.failedStatements,
                failedConnects + other.failedConnects,
                longer(writeGap, other.writeGap),
                longer(worstConnectionGap, other.worstConnectionGap),
                all);
    }

    /** Whether no client saw an error. */
    public boolean flawless() {
        return failedStatements + failedConnects == 0;
    }

    /** For a person: how long clients waited, and what failed. */
    public String sentence() {
        return "clients waited for %d ms at most; %d statements and %d connects failed%s"
                .formatted(
                        worstConnectionGap.toMillis(),
                        failedStatements,
                        failedConnects,
                        errors.isEmpty()
                                ? ""
                                : " (" + String.join("; ", new TreeSet<>(errors.keySet())) + ")");
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
