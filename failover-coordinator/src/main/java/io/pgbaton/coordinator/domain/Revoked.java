package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A standby that was revoked in this epoch by the full handshake, and has replayed the WAL that it
 * received.
 *
 * @param position the final WAL position; the standby receives no more WAL
 * @param replayed the end of the last complete WAL record, at or before the end of {@code position}
 * @param restoreCommand the {@code restore_command} before the revocation, or null if there was
 *     none
 * @param systemIdentifier the standby's system identifier
 * @param serverVersion {@code server_version_num}
 * @param delayed whether the standby deliberately applies WAL with a delay
 * @param limits the values of {@link io.pgbaton.cluster.spec.Parameters#LIMITS}, in that order
 */
public record Revoked(
        String node,
        WalPosition position,
        Lsn replayed,
        @Nullable String restoreCommand,
        String systemIdentifier,
        int serverVersion,
        boolean delayed,
        List<Integer> limits) {

    /** Every WAL segment ends at a multiple of this many bytes, whatever the segment size. */
    private static final long SEGMENT = 1L << 20;

    /**
     * Returns the position to compare with a primary's WAL history. A torn last record is never
     * replayed, whichever primary the standby follows, so it is left out. The exception is a record
     * that was cut off at the end of a segment: the server would then continue with the next
     * segment and miss the timeline switch [T14].
     */
    public WalPosition comparablePosition() {
        boolean torn = position.end().compareTo(replayed) > 0;
        return torn && position.end().bytes() % SEGMENT != 0
                ? new WalPosition(position.marker(), position.history(), replayed)
                : position;
    }

    /** Returns whether the other standby would pause its replay if this one were promoted [T17]. */
    boolean hasHigherLimitThan(Revoked other) {
        return IntStream.range(0, limits.size()).anyMatch(i -> limits.get(i) > other.limits.get(i));
    }
}
