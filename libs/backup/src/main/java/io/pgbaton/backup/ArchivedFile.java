package io.pgbaton.backup;

import java.time.Instant;
import java.util.HexFormat;

/**
 * A WAL segment or a timeline history file in a repository.
 *
 * @param name the name that PostgreSQL gave the file
 * @param path the backup tool's path of the file, which may include a checksum and a compression
 *     suffix
 * @param archived the time at which the file was written to the repository
 */
public record ArchivedFile(String name, String path, Instant archived) {

    private static final int TIMELINE_DIGITS = 8;

    /** Returns the name of a timeline's history file. */
    public static String historyName(int timeline) {
        return "%08X.history".formatted(timeline);
    }

    /** Returns the timeline in the name of a WAL segment or a history file. */
    public static int timelineOf(String name) {
        return HexFormat.fromHexDigits(name, 0, TIMELINE_DIGITS);
    }

    /** Returns whether this is a timeline history file rather than a WAL segment. */
    public boolean isHistory() {
        return name.endsWith(".history");
    }
}
