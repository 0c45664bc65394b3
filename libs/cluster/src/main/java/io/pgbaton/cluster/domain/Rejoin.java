package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record of how an old primary rejoined the cluster as a standby, written by {@code pgbaton
 * node prepare}.
 *
 * @param epoch the epoch in which the node rejoined
 * @param lost the WAL that the node had and the sealed primary does not; null if that could not be
 *     determined
 * @param told whether the decider has published the rejoin
 * @param kept the directory with a copy of the node's old data, saved because its site was
 *     replaced; null if there is none, or an operator has acknowledged it
 */
public record Rejoin(
        String node,
        Epoch epoch,
        How how,
        @Nullable Lost lost,
        Instant at,
        boolean told,
        @Nullable String kept) {
    /** Creates the record of a node that saved no copy of its old data. */
    public Rejoin(
            String node, Epoch epoch, How how, @Nullable Lost lost, Instant at, boolean reported) {
        this(node, epoch, how, lost, at, reported, null);
    }

    /** The way in which the node's old data was brought in line with the new primary. */
    public enum How {
        REWOUND,
        RECLONED;

        /** Returns the lower-case name used in events and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The WAL that was discarded when the node rejoined. No commit in it was acknowledged under a
     * quorum rule with n >= 1.
     *
     * @param timeline the old timeline that the WAL belongs to
     * @param from the LSN at which the sealed primary branched off that timeline
     * @param to the LSN at which the node's WAL ended
     * @param transactions the number of commit records in between, including heartbeats
     */
    public record Lost(int timeline, Lsn from, Lsn to, long transactions) {

        /** Returns the size of the discarded WAL in bytes. */
        public long discardedBytes() {
            return Math.max(0, to.bytes() - from.bytes());
        }

        @Override
        public String toString() {
            return "%d transactions in %d bytes, from %s to %s on timeline %d"
                    .formatted(transactions, discardedBytes(), from, to, timeline);
        }
    }

    public Rejoin asPublished() {
        return new Rejoin(node, epoch, how, lost, at, true, kept);
    }

    /**
     * Returns a copy of this record after an operator has acknowledged the saved copy of the old
     * data.
     */
    public Rejoin acknowledged() {
        return new Rejoin(node, epoch, how, lost, at, told, null);
    }
}
