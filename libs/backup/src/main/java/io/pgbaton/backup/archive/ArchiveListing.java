package io.pgbaton.backup.archive;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.tool.BackupTool;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A compact summary of a repository's WAL archive, on all timelines. */
public final class ArchiveListing {

    /** The times at which a timeline's first and last files were written to the repository. */
    public record Period(Instant first, Instant last) {

        private Period union(Period other) {
            return new Period(
                    first.isBefore(other.first) ? first : other.first,
                    last.isAfter(other.last) ? last : other.last);
        }
    }

    private final SegmentSet segments = new SegmentSet();
    private final Map<Integer, ArchivedFile> histories = new HashMap<>();
    private final NavigableMap<Integer, Period> timelines = new TreeMap<>();

    /** Lists a repository's archive. Downloads no file. */
    public static ArchiveListing read(BackupTool tool) {
        ArchiveListing listing = new ArchiveListing();
        tool.listArchive(listing::add);
        return listing;
    }

    /** Records a file. */
    public void add(ArchivedFile file) {
        int timeline = ArchivedFile.timelineOf(file.name());
        timelines.merge(timeline, new Period(file.archived(), file.archived()), Period::union);
        if (file.isHistory()) {
            histories.put(timeline, file);
        } else {
            segments.add(file.name());
        }
    }

    SegmentSet segments() {
        return segments;
    }

    /** Returns a timeline's history file, or empty if the archive lacks it. */
    public Optional<ArchivedFile> history(int timeline) {
        return Optional.ofNullable(histories.get(timeline));
    }

    /** Returns the timelines that have a file in the archive. */
    public NavigableMap<Integer, Period> timelines() {
        return Collections.unmodifiableNavigableMap(timelines);
    }

    /** Returns the time at which the archive last received a file, or empty if it has none. */
    public Optional<Instant> lastArchived() {
        return timelines.values().stream().map(Period::last).max(Comparator.naturalOrder());
    }
}
