package io.pgbaton.monitor.domain;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run of consecutive test logins to one node with the same outcome.
 *
 * @param detail the reason why the latest login failed
 */
public record LoginRun(String node, OutcomeRun run, @Nullable String detail) {

    /** The age of its latest login beyond which a run is outdated and no longer reported. */
    static final Duration MAX_AGE = Duration.ofSeconds(30);

    /**
     * Returns the run that includes a new login: either the previous run, extended, or a new one.
     */
    public static LoginRun after(
            @Nullable LoginRun before,
            String node,
            ProbeOutcome outcome,
            @Nullable String detail,
            Instant at,
            long nanos) {
        OutcomeRun known = before == null || !before.node.equals(node) ? null : before.run;
        return new LoginRun(node, OutcomeRun.after(known, outcome, at, nanos), detail);
    }

    /** Returns this run as it is reported in an observation, or null if it is stale. */
    public NodeObserved.@Nullable Logins seen(long nanos) {
        return nanos - run.lastNanos() > MAX_AGE.toNanos()
                ? null
                : new NodeObserved.Logins(run.outcome(), run.age().toMillis(), detail);
    }
}
