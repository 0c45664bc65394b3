package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupChains;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which backups in a repository are usable, meaning that the current cluster could be
 * restored from them. A usable backup has no damaged pages, has all the WAL that it needs, and lies
 * in the current timeline history. The backups that it depends on must also be undamaged and in
 * that history.
 *
 * @param backups all backups, oldest first
 * @param wal the archived WAL of the current timeline history
 * @param sent the last segment that the primary reports as archived, or null if there is none yet
 */
public record Repository(List<TakenBackup> backups, ArchivedWal wal, @Nullable String sent) {

    /** Lists the backups and WAL segments in a repository. */
    public static Repository read(BackupTool tool, PrimaryWalState primary) {
        return new Repository(
                tool.list(),
                ArchivedWal.of(ArchiveListing.read(tool), primary.segmentNames()),
                primary.sent());
    }

    /** Returns the usable backups, oldest first. */
    public List<TakenBackup> usable() {
        return inHistory(backups, wal.names().history())
                .filter(backup -> wal.missing(backup.start(), backup.end()).isEmpty())
                .toList();
    }

    /**
     * Returns the WAL position at which a recovery to the present would start, or the highest
     * position if there is no backup for that.
     */
    public static Lsn startOfRecovery(List<TakenBackup> backups, TimelineHistory history) {
        return inHistory(backups, history)
                .reduce((older, newer) -> newer)
                .map(TakenBackup::start)
                .orElse(new Lsn(-1));
    }

    private static Stream<TakenBackup> inHistory(
            List<TakenBackup> backups, TimelineHistory history) {
        BackupChains chains = new BackupChains(backups);
        return backups.stream()
                .filter(chains::isIntact)
                .filter(backup ->
                        chains.chainOf(backup).stream()
                                .allMatch(needed ->
                                        history.includesPosition(needed.timeline(), needed.end())));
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
        return wal.missing(usable.getLast().start(), sent);
    }
}
