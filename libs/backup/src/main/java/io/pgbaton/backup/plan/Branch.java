package io.pgbaton.backup.plan;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.Stream;

/**
 * Consecutive timelines between which the cluster discarded no commits. A failover continues a
 * branch, and a restore to an earlier point starts a new one.
 *
 * @param line the branch's last timeline and its history
 * @param first the branch's first timeline
 * @param began the earliest time at which the repository shows that the branch existed
 */
record Branch(TimelineHistory line, int first, Instant began) {

    /**
     * The reason that a history file gives for a failover, and for a restore to the end of the WAL
     * (PostgreSQL, getRecoveryStopReason).
     */
    private static final String NO_TARGET = "no recovery target specified";

    /**
     * Returns the branches of the given timelines, oldest first. Omits those that end before the
     * oldest backup.
     */
    static List<Branch> all(RepositoryContents contents, NavigableSet<Integer> timelines) {
        int oldest = contents.backups().stream().mapToInt(TakenBackup::timeline).min().orElse(1);
        List<Branch> branches = new ArrayList<>();
        for (Integer last = timelines.floor(Integer.MAX_VALUE);
                last != null && last >= oldest;
                last = timelines.lower(branches.getFirst().first())) {
            branches.addFirst(endingWith(last, contents));
        }
        return branches;
    }

    /** Returns the branch that ends with a timeline of the repository. */
    static Branch endingWith(int last, RepositoryContents contents) {
        String text = contents.history(last).orElse("");
        TimelineHistory history = parse(last, text);
        NavigableSet<Integer> timelines = contents.timelines();
        int first = last;
        for (TimelineHistory.Switch left : history.switches().reversed()) {
            if (!endedWithoutTarget(text, left.timeline())
                    || !timelines.subSet(left.timeline(), false, first, false).isEmpty()) {
                break;
            }
            first = left.timeline();
        }
        return new Branch(history, first, began(first, contents));
    }

    private static TimelineHistory parse(int timeline, String text) {
        try {
            TimelineHistory history = TimelineHistory.parse(timeline, text);
            if (history.switches().stream().anyMatch(left -> left.timeline() >= timeline)) {
                throw new IllegalArgumentException("it names a later timeline");
            }
            return history;
        } catch (IllegalArgumentException e) {
            throw new BackupException(
                    "the history file of timeline %d is damaged in the repository (%s); to restore an earlier timeline, add --timeline %d"
                            .formatted(timeline, e.getMessage(), timeline - 1),
                    e);
        }
    }

    private static boolean endedWithoutTarget(String history, int timeline) {
        return history.lines()
                .map(line -> line.strip().split("\\s+", 3))
                .anyMatch(parts ->
                        parts.length == 3
                                && parts[0].equals(Integer.toString(timeline))
                                && parts[2].equals(NO_TARGET));
    }

    /**
     * Copying a repository resets the times of its files, but not the times that its backups
     * record.
     */
    private static Instant began(int first, RepositoryContents contents) {
        return Stream.concat(
                        contents.archive().timelines().tailMap(first).values().stream()
                                .map(ArchiveListing.Period::first),
                        contents.backups().stream()
                                .filter(backup -> backup.timeline() >= first)
                                .map(TakenBackup::began))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Returns the branch's last timeline. */
    int timeline() {
        return line.timeline();
    }

    /** Returns whether the WAL of this branch continues a backup. */
    boolean continues(TakenBackup backup) {
        return line.includesPosition(backup.timeline(), backup.end());
    }

    /** Returns the timeline that wrote the last byte before a WAL position. */
    int timelineBefore(Lsn position) {
        return line.switches().stream()
                .filter(left -> left.at().atLeast(position))
                .findFirst()
                .map(TimelineHistory.Switch::timeline)
                .orElse(timeline());
    }
}
