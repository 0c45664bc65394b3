package io.pgbaton.cluster.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A hold, which prevents a new recovery from starting. It does not stop an open journal, a
 * re-adoption, or shrinking and growing the quorum rule.
 *
 * @param author the user who set the hold, or {@code pgbaton} for an automatic hold
 * @param until when the hold expires; null if it lasts until it is released
 */
public record Hold(
        Kind kind, String author, String reason, Instant since, @Nullable Instant until) {

    /** The author of the hold under which a rolling restart restarts the primary in place. */
    public static final String RESTART_AUTHOR = "pgbaton restart";

    /** The cause of a hold. */
    public enum Kind {
        /** An operator set the hold. */
        OPERATOR,
        /** The cluster had a failover recently ({@code failover.blockAfter}). */
        AFTER_FAILOVER,
        /** Occurs only in stored data, and has no effect. */
        FLEET_BUDGET
    }

    /** Returns whether this hold is active at the given time. */
    public boolean isActiveAt(Instant now) {
        return kind != Kind.FLEET_BUDGET && (until == null || now.isBefore(until));
    }

    /** Returns a short description of this hold for messages. */
    public String describe() {
        return "held by " + author + ": " + reason;
    }
}
