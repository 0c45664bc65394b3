package io.pgbaton.backup.archive;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.HexFormat;

/**
 * Converts between the numbers of WAL segments and their names in one timeline history. A name
 * consists of the timeline and the high and low parts of the number, eight hexadecimal digits each
 * (PostgreSQL, xlog_internal.h, XLogFileName).
 *
 * @param segmentSize the WAL segment size in bytes
 */
public record SegmentNames(TimelineHistory history, long segmentSize) {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final long HIGH_PART = 1L << 32;
    private static final int HIGH_DIGITS = 8;
    private static final int LOW_DIGITS = 16;
    private static final int LENGTH = 24;

    /**
     * Returns the name for a number. Recovery reads each segment from the newest timeline that had
     * started by then.
     */
    public String name(long number) {
        for (TimelineHistory.Switch left : history.switches()) {
            if (number < number(left.at())) {
                return name(left.timeline(), number);
            }
        }
        return name(history.timeline(), number);
    }

    String name(int timeline, long number) {
        long perHighPart = HIGH_PART / segmentSize;
        return HEX.toHexDigits(timeline)
                + HEX.toHexDigits((int) (number / perHighPart))
                + HEX.toHexDigits((int) (number % perHighPart));
    }

    /**
     * Returns whether a segment belongs to the history. One that its timeline wrote after the
     * cluster had left it does not.
     */
    public boolean includes(String segment) {
        return name(number(segment)).equals(segment);
    }

    /** Returns the number of a segment on any timeline. */
    public long number(String segment) {
        return HexFormat.fromHexDigitsToLong(segment, HIGH_DIGITS, LOW_DIGITS)
                        * (HIGH_PART / segmentSize)
                + HexFormat.fromHexDigitsToLong(segment, LOW_DIGITS, LENGTH);
    }

    /** Returns the number of the segment that contains a WAL position. */
    public long number(Lsn at) {
        return Long.divideUnsigned(at.bytes(), segmentSize);
    }
}
