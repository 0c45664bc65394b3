package io.pgbaton.cluster.domain.restore;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that a restore has produced.
 *
 * @param backup the label of the backup that the restore started from
 * @param timeline the timeline whose WAL was replayed
 * @param lastCommit the time of the last restored commit; null if no commit followed the start of
 *     the backup
 * @param system the system identifier of the restored database; null if it is unknown
 * @param deviations how the restore differed from its plan, and why
 */
public record RestoreResult(
        String backup,
        int timeline,
        @Nullable Instant lastCommit,
        @Nullable String system,
        List<String> deviations) {

    public RestoreResult {
        deviations = List.copyOf(deviations);
    }

    /** Describes the result in one line. */
    public String describe() {
        return "backup %s, timeline %d, %s%s"
                .formatted(
                        backup,
                        timeline,
                        lastCommit == null
                                ? "no commit after the backup"
                                : "last commit at " + lastCommit,
                        deviations.isEmpty() ? "" : " (" + String.join("; ", deviations) + ")");
    }
}
