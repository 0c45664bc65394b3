package io.pgbaton.measure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statistics that the test writers observed during a switchover, also used as JSON output. A
 * gap is the time between two acknowledged commits of one writer, rounded up. An unknown value is
 * null, never 0.
 *
 * @param acknowledged the total number of acknowledged commits
 * @param onNewPrimary how many of them the new primary acknowledged; null if no new primary is
 *     confirmed
 * @param gapMillis the longest gap that ended after the switchover was requested; null if a
 *     writer's gap has not ended
 * @param gapAtLeastMillis how long the unfinished gap had lasted when the measurement ended; null
 *     if there is none
 * @param usualGapMillis the median gap before the request
 * @param longestGapBeforeMillis the longest gap before the request
 * @param failed the number of statements that were not acknowledged
 * @param unknown the number of failed statements whose outcome the client could not determine
 * @param failedButCommitted the number of failed statements whose rows exist; null if the rows were
 *     not read back
 * @param failedLogins the number of failed attempts to reconnect
 * @param lost the number of acknowledged commits whose rows are missing; null if the rows were not
 *     read back
 * @param errors the statement errors followed by the login errors, most frequent first
 */
public record ClientFigures(
        int writers,
        int acknowledged,
        @Nullable Integer onNewPrimary,
        @Nullable Long gapMillis,
        @Nullable Long gapAtLeastMillis,
        long usualGapMillis,
        long longestGapBeforeMillis,
        int failed,
        int unknown,
        @Nullable Integer failedButCommitted,
        int failedLogins,
        @Nullable Integer lost,
        List<ErrorCount> errors) {

    /**
     * An error message, and how often the writers received it.
     *
     * @param login true for a failed login, false for a failed statement
     */
    public record ErrorCount(String message, boolean login, int count) {}
}
