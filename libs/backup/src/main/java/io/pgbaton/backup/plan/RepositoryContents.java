package io.pgbaton.backup.plan;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.backup.tool.BackupTool;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What one repository has.
 *
 * @param system the system identifier of the database that was backed up; null if it is unknown
 * @param backups all backups, oldest first
 * @param reader downloads a timeline history file
 */
public record RepositoryContents(
        @Nullable String system,
        List<TakenBackup> backups,
        ArchiveListing archive,
        Function<ArchivedFile, String> reader) {

    /**
     * Lists a repository. The backups are listed first, so that the WAL that they need is in the
     * listing.
     */
    public static RepositoryContents read(BackupTool tool) {
        return new RepositoryContents(
                tool.systemIdentifier().orElse(null),
                tool.list(),
                ArchiveListing.read(tool),
                tool::readHistory);
    }

    /** Returns the timelines that have a backup, WAL or a history file. */
    public NavigableSet<Integer> timelines() {
        NavigableSet<Integer> all = new TreeSet<>(archive.timelines().keySet());
        backups.forEach(backup -> all.add(backup.timeline()));
        return all;
    }

    /**
     * Returns the content of a timeline's history file. Timeline 1 has none, and a repository lacks
     * those that are older than itself.
     */
    Optional<String> history(int timeline) {
        return archive.history(timeline).map(reader);
    }
}
