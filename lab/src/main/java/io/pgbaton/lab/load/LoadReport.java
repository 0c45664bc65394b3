package io.pgbaton.lab.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * The statistics of a write load.
 *
 * @param connections the number of clients
 * @param acknowledged the number of acknowledged inserts since the start
 * @param failedStatements the number of inserts that ended in an error, and so have an unknown
 *     outcome
 * @param failedConnects the number of failed connection attempts
 * @param writeGap the longest time in which no connection received an acknowledgment
 * @param worstConnectionGap the longest time in which a single connection received none
 * @param errors the number of occurrences of each error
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

    /** Combines two reports. Counts are added, and the longer of each gap is kept. */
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

    /** Returns whether no client saw an error. */
    public boolean hasNoErrors() {
        return failedStatements + failedConnects == 0;
    }

    /** Returns a one-line summary of how long the clients waited and what failed. */
    public String sentence() {
        return "clients waited at most %d ms; %d statements and %d connection attempts failed%s"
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
