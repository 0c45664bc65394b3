package io.pgbaton.backup;

import io.pgbaton.backup.archive.ArchiveListing;
import java.time.Instant;
import java.util.List;

/** Builds archive listings for tests. */
public final class MemoryArchive {

    private MemoryArchive() {}

    /** Returns the name of a segment in the first 4 GB of WAL. */
    public static String segment(int timeline, long number) {
        return "%08X%016X".formatted(timeline, number);
    }

    /** Returns a listing of the named files. */
    public static ArchiveListing of(List<String> names) {
        ArchiveListing listing = new ArchiveListing();
        names.forEach(name -> listing.add(new ArchivedFile(name, name, Instant.EPOCH)));
        return listing;
    }
}
