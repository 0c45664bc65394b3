package io.pgbaton.cluster.domain.upgrade;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One node's progress in a {@link MajorUpgrade}. It is written from the node's host before its
 * server starts.
 *
 * @param order the ID of the upgrade request
 * @param copy the ID that distinguishes the node's base backup from earlier ones; null if it has
 *     none yet
 * @param doing the current activity, as text for operators
 * @param percent the progress of the running base backup; null if none is running or the progress
 *     is unknown
 * @param at when this record was written; it is refreshed during the work
 */
public record UpgradeProgress(
        String node,
        String order,
        Step step,
        @Nullable String copy,
        String doing,
        @Nullable Integer percent,
        Instant at) {

    /**
     * The prefix of {@code doing} while the node is blocked. Other versions read and write it, so
     * it must not change.
     */
    public static final String STUCK = "cannot go on: ";

    /** The step that a node has reached in a major version upgrade. */
    public enum Step {
        /** The node's server is stopped. */
        WORKING,
        /** The node has a base backup and is waiting for the matching replication slots. */
        COPIED,
        /** The node has the new version's data directory and starts with it. */
        READY,
        /** The node's data directory has been deleted. */
        REMOVED
    }

    /** Returns whether the node is blocked and cannot continue its current activity. */
    public boolean stuck() {
        return doing.startsWith(STUCK);
    }
}
