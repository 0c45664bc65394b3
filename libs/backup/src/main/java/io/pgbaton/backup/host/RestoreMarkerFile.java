package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A marker file that identifies a directory as a restored copy, which a later restore may replace.
 * The file lists the directory's contents, so that files added by a user are never overwritten.
 */
public final class RestoreMarkerFile {

    private static final String NAME = "pgbaton-restored";
    private static final String TITLE = "A copy that pgbaton restore has made. It has:";
    private static final String PLACE = "Its place: ";

    /** Matches the files that are created when a copy is configured and started. */
    private static final Pattern OPENED =
            Pattern.compile(
                    "pgbaton-.*|(postgresql(\\.auto)?|pg_(hba|ident))\\.conf(\\.cluster)?"
                            + "|recovery\\.signal|history|postmaster\\.(pid|opts)|current_logfiles"
                            + "|log|logfile|backup_label\\.old|tablespace_map\\.old");

    private RestoreMarkerFile() {}

    static boolean in(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    /** Writes the marker file, recording the directory's current contents as part of the copy. */
    static void write(Path directory) {
        Path mark = directory.resolve(NAME);
        try {
            List<String> lines = new ArrayList<>(List.of(PLACE + directory.toRealPath(), TITLE));
            lines.addAll(names(directory));
            Files.write(mark, lines);
            CopyOwner.chown(mark);
        } catch (IOException e) {
            throw new BackupException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns an entry of a marked directory that no restore created. Returns the directory itself
     * if it was copied or moved, together with its marker file, from another path.
     */
    static Optional<Path> findUnknownEntry(Path directory) {
        try {
            List<String> lines = Files.readAllLines(directory.resolve(NAME));
            String here = PLACE + directory.toRealPath();
            if (lines.stream().anyMatch(line -> line.startsWith(PLACE) && !line.equals(here))) {
                return Optional.of(directory);
            }
            if (!lines.contains(TITLE)) {
                // Written by an earlier version, which did not list the contents.
                return Optional.empty();
            }
            Set<String> known = new HashSet<>(lines);
            return names(directory).stream()
                    .filter(name -> !known.contains(name) && !OPENED.matcher(name).matches())
                    .findFirst()
                    .map(directory::resolve);
        } catch (IOException e) {
            throw new BackupException("cannot read " + directory + ": " + e.getMessage(), e);
        }
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
        }
    }

    /**
     * Deletes the marker file when a copy becomes a cluster node, so that an accidental restore
     * into its directory is refused.
     */
    public static void remove(Path data) throws IOException {
        Files.deleteIfExists(data.resolve(NAME));
    }
}
