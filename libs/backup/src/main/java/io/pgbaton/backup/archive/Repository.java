package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupChains;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines which backups in a repository are usable, meaning that the current cluster could be
 * restored from them. A usable backup has no damaged pages, has all the WAL that it needs, and lies
 * in the current timeline history. The backups that it depends on must also be undamaged and in
 * that history.
 *
 * @param backups all backups, oldest first
 * @param log the archived WAL of the current timeline history
 * @param sent the last segment that the primary reports as archived, or null if there is none yet
 */
public record Repository(List<TakenBackup> backups, ArchivedWal log, @Nullable String sent) {

    /** Lists the backups and WAL segments in a repository. */
    public static Repository read(BackupTool tool, PrimaryWalState primary) {
        return new Repository(
                tool.list(),
                ArchivedWal.of(tool.segments(), primary.line(), primary.segmentSize()),
                primary.sent());
    }

    /** Returns the usable backups, oldest first. */
    public List<TakenBackup> usable() {
        BackupChains chains = new BackupChains(backups);
        return backups.stream().filter(backup -> counts(backup, chains)).toList();
    }

    private boolean counts(TakenBackup backup, BackupChains chains) {
        return chains.isIntact(backup)
                && chains.chainOf(backup).stream()
                        .allMatch(
                                needed ->
                                        log.line()
                                                .includesPosition(needed.timeline(), needed.end()))
                && log.missing(backup.start(), backup.end()).isEmpty();
    }

    /**
     * Returns whether the newest backup is usable as the base of an incremental one. The tools
     * always use the newest backup as the base, even if it is unusable.
     */
    public boolean hasBase() {
        return !backups.isEmpty() && usable().contains(backups.getLast());
    }

    /**
     * Returns the oldest full backup to retain in order to keep {@code keep} usable ones, or empty
     * if nothing needs to be deleted.
     */
    public Optional<TakenBackup> oldestKept(int keep) {
        List<TakenBackup> full = usable().stream().filter(TakenBackup::full).toList();
        return Optional.of(full)
                .filter(all -> all.size() >= keep)
                .map(all -> all.get(all.size() - keep))
                .filter(oldest -> !oldest.equals(backups.getFirst()));
    }

    /** Returns the unusable backups, which are retained in addition to the usable ones. */
    public List<TakenBackup> unusable() {
        List<TakenBackup> usable = usable();
        return backups.stream().filter(backup -> !usable.contains(backup)).toList();
    }

    /**
     * Returns whether no backup is usable although some have no damaged pages. Either the WAL that
     * they need is missing, or they are not in the cluster's timeline history.
     */
    public boolean nothingRestorable() {
        return usable().isEmpty() && backups.stream().anyMatch(TakenBackup::sound);
    }

    /** Returns the first missing WAL segment since the newest usable backup. */
    public Optional<String> firstMissingSegment() {
        List<TakenBackup> usable = usable();
        if (usable.isEmpty() || sent == null) {
            return Optional.empty();
        }
        return log.missing(usable.getLast().start(), sent);
    }

    /** Returns the file for each WAL segment since the newest usable backup. */
    public SortedMap<String, String> segmentsSinceLastBackup() {
        List<TakenBackup> usable = usable();
        return usable.isEmpty() ? new TreeMap<>() : log.filesSince(usable.getLast().start());
    }
}
