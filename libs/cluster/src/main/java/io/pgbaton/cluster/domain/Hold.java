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

    /** The cause of a hold. */
    public enum Kind {
        /** An operator set the hold. */
        OPERATOR,
        /** The cluster had a failover recently ({@code failover.blockAfter}). */
        AFTER_FAILOVER,
        /**
         * More clusters failed over at the same time than the fleet's failover budget allows. This
         * hold also ends when the primary is seen to be healthy.
         */
        FLEET_BUDGET
    }

    /** Returns whether this hold is active at the given time. */
    public boolean isActiveAt(Instant now) {
        return until == null || now.isBefore(until);
    }

    /** Returns a short description of this hold for messages. */
    public String describe() {
        return "held by " + author + ": " + reason;
    }
}
