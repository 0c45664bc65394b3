package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.cluster.spec.Quantity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The WAL that a lagging standby has received, but not yet replayed.
 *
 * @param remaining how long the replay will take at its recent rate; null if it is not advancing
 */
public record ReplayBacklog(long bytes, @Nullable Duration remaining) {

    /** Returns whether replay is advancing, and is expected to take longer than the given time. */
    public boolean advancesForLongerThan(Duration time) {
        return remaining != null && remaining.compareTo(time) > 0;
    }

    /** Describes the backlog, for example as "60 MB of WAL, which takes about 30 s". */
    public String describe() {
        return Quantity.formatSize(bytes) + " of WAL, which takes " + describeTime();
    }

    private String describeTime() {
        if (remaining == null) {
            return "an unknown time, because replay is not advancing";
        }
        long seconds = Math.max(1, remaining.toSeconds());
        return seconds < 120 ? "about " + seconds + " s" : "about " + seconds / 60 + " min";
    }
}
