package io.pgbaton.events;

import java.time.Instant;
import java.util.List;

/** Published when a paused pool resumes serving its clients without a change of target. */
public record PoolResumed(
        String cluster, String pool, List<String> databases, String reason, Instant at)
        implements Event {
    @Override
    public String subject() {
        return pool;
    }
}
