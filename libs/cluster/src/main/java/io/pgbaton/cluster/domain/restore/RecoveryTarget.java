package io.pgbaton.cluster.domain.restore;

import io.pgbaton.cluster.domain.Lsn;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The point at which a restore stops replaying WAL. At most one of the first four components is
 * set. If none is, recovery continues to the end of the WAL archive.
 *
 * @param time recover all commits up to this time
 * @param lsn recover all WAL records that start before this position
 * @param beforeXid stop just before this transaction commits or aborts
 * @param restorePoint stop at this name, which was given to {@code pg_create_restore_point}
 * @param timeline the timeline that the operator has chosen; null to determine it from the
 *     repository
 */
public record RecoveryTarget(
        @Nullable Instant time,
        @Nullable Lsn lsn,
        @Nullable Long beforeXid,
        @Nullable String restorePoint,
        @Nullable Integer timeline) {

    /** The end of the WAL archive. */
    public static final RecoveryTarget LATEST = new RecoveryTarget(null, null, null, null, null);

    /** The lower transaction IDs are reserved (PostgreSQL, transam.h). */
    private static final long FIRST_NORMAL_XID = 3;

    private static final int MAX_NAME = 63;

    /**
     * Validates the target.
     *
     * @throws IllegalArgumentException if PostgreSQL could never reach it
     */
    public RecoveryTarget {
        if (Stream.of(time, lsn, beforeXid, restorePoint).filter(Objects::nonNull).count() > 1) {
            throw new IllegalArgumentException("specify only one recovery target");
        }
        if (beforeXid != null && beforeXid < FIRST_NORMAL_XID) {
            throw new IllegalArgumentException(
                    beforeXid + " is not a transaction ID; the lowest one is " + FIRST_NORMAL_XID);
        }
        if (restorePoint != null && !isRestorePointName(restorePoint)) {
            throw new IllegalArgumentException(
                    "the name of a restore point must have 1 to "
                            + MAX_NAME
                            + " bytes, and no control characters");
        }
        if (timeline != null && timeline < 1) {
            throw new IllegalArgumentException(timeline + " is not a timeline; the first one is 1");
        }
    }

    private static boolean isRestorePointName(String name) {
        return !name.isEmpty()
                && name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME
                && name.chars().noneMatch(Character::isISOControl);
    }

    /** Returns the target for a time, or for the end of the WAL archive if the time is null. */
    public static RecoveryTarget at(@Nullable Instant time) {
        return new RecoveryTarget(time, null, null, null, null);
    }

    /** Returns the same target on the given timeline. */
    public RecoveryTarget onTimeline(int chosen) {
        return new RecoveryTarget(time, lsn, beforeXid, restorePoint, chosen);
    }

    /** Returns whether recovery continues to the end of the WAL archive. */
    public boolean latest() {
        return time == null && lsn == null && !foundOnlyByReplay();
    }

    /** Returns whether only replaying the WAL shows which backups precede this target. */
    public boolean foundOnlyByReplay() {
        return beforeXid != null || restorePoint != null;
    }

    /** Describes the target, without its timeline, for a sentence such as "restored to ...". */
    public String describe() {
        if (lsn != null) {
            return "LSN " + lsn;
        }
        if (beforeXid != null) {
            return "the point before transaction " + beforeXid;
        }
        if (restorePoint != null) {
            return "restore point \"" + restorePoint + "\"";
        }
        return time == null ? "the end of the WAL archive" : time.toString();
    }
}
