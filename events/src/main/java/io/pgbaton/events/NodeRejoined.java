package io.pgbaton.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Published when a node replicates from the primary again.
 *
 * @param how {@code streaming}, {@code rewound} or {@code recloned}
 * @param lost the part of the node's old WAL that was discarded; null if unknown
 */
public record NodeRejoined(
        String cluster, String node, long epoch, String how, Instant at, @Nullable Lost lost)
        implements Event {

    /**
     * The discarded WAL, which only this node had. LSNs are in PostgreSQL's text form, {@code X/Y}.
     *
     * @param timeline the old timeline that the WAL belongs to
     * @param fromLsn the LSN at which the primary branched off that timeline
     * @param toLsn the LSN at which the node's WAL ended
     * @param transactions the number of commit records in between, including heartbeats
     */
    public record Lost(int timeline, String fromLsn, String toLsn, long bytes, long transactions) {}

    /** Creates the event for a node that is not known to have lost any WAL. */
    public NodeRejoined(String cluster, String node, long epoch, String how, Instant at) {
        this(cluster, node, epoch, how, at, null);
    }

    @Override
    public String subject() {
        return node;
    }
}
