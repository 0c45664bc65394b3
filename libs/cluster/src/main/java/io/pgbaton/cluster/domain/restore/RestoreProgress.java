package io.pgbaton.cluster.domain.restore;

import io.pgbaton.cluster.domain.Promise;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One node's progress in a {@link Restoration}. It is written from the node's host while no server
 * is running on the node's data directory.
 *
 * @param order the ID of the restore request
 * @param promised the highest promise in the node's previous data
 * @param doing the current activity, as text for operators
 * @param size the size of the restored data in bytes; 0 if the node has none yet
 * @param at when this record was written; it is refreshed during the work, so that a stalled node
 *     can be distinguished from a slow one
 * @param result what the source node has restored; null until then, and on the other nodes
 */
public record RestoreProgress(
        String node,
        String order,
        Step step,
        Promise promised,
        String doing,
        long size,
        Instant at,
        @Nullable RestoreResult result) {

    /** The step that a node has reached in an in-place restore. */
    public enum Step {
        /** The node's server is stopped and will not start with the old data. */
        STOPPED,
        /** The node has the restored data and starts with it. */
        READY
    }
}
