package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How an old primary came back as a standby, as {@code pgbaton node prepare} left it on record.
 *
 * @param epoch the epoch that it came back into
 * @param lost what its log had that the sealed line has not; null: could not be found out
 * @param told whether the decider has told it
 * @param kept the folder with its data from before, where its site was replaced; null: none, or
 *     somebody has said that they were seen to
 */
public record Rejoin(
        String node,
        Epoch epoch,
        How how,
        @Nullable Lost lost,
        Instant at,
        boolean told,
        @Nullable String kept) {
    /** Of a node that has kept nothing. */
    public Rejoin(
            String node, Epoch epoch, How how, @Nullable Lost lost, Instant at, boolean told) {
        this(node, epoch, how, lost, at, told, null);
    }

    /** What became of the old data. */
    public enum How {
        REWOUND,
        RECLONED;

        /** As events and people have it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The end of a log that was cut off: no commit in it was acknowledged under a rule of n >= 1.
     *
     * @param timeline the timeline that was left
     * @param from where the sealed line left it
     * @param to where the log ended
     * @param transactions commit records in between, those of heartbeats included
     */
    public record Lost(int timeline, Lsn from, Lsn to, long transactions) {

        /** How long it was. */
        public long size() {
            return Math.max(0, to.bytes() - from.bytes());
        }

        @Override
        public String toString() {
            return "%d transactions in %d bytes, from %s to %s on timeline %d"
                    .formatted(transactions, size(), from, to, timeline);
        }
    }

    public Rejoin asTold() {
        return new Rejoin(node, epoch, how, lost, at, true, kept);
    }

    /** This record once somebody has seen to what was kept. */
    public Rejoin seenTo() {
        return new Rejoin(node, epoch, how, lost, at, told, null);
    }
}
