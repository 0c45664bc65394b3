package io.pgbaton.node;

import io.pgbaton.cluster.domain.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The {@code pg_wal} directory of a data directory. A segment's name consists of the timeline and
 * the upper and lower parts of the segment number, each as eight hexadecimal digits (PostgreSQL,
 * xlog_internal.h, XLogFileName).
 */
record WalDirectory(Path path) {

    private static final long HIGH_PART = 1L << 32;

    /** Returns the highest timeline that has segments here, or empty if there are no segments. */
    OptionalInt timeline() {
        return segments().stream()
                .mapToInt(file -> Integer.parseUnsignedInt(name(file).substring(0, 8), 16))
                .max();
    }

    /**
     * Returns the name of the segment that contains the position, or empty if that file does not
     * exist.
     */
    Optional<String> segment(int timeline, Lsn lsn) {
        List<Path> segments = segments();
        if (segments.isEmpty()) {
            return Optional.empty();
        }
        try {
            long size = Files.size(segments.getFirst());
            long number = Long.divideUnsigned(lsn.bytes(), size);
            long perHighPart = HIGH_PART / size;
            return Optional.of(
                            "%08X%08X%08X"
                                    .formatted(
                                            timeline, number / perHighPart, number % perHighPart))
                    .filter(name -> Files.exists(path.resolve(name)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the name of the last segment on the same timeline. It may be preallocated and still
     * empty.
     */
    String last(String segment) {
        String timeline = segment.substring(0, 8);
        return segments().stream()
                .map(WalDirectory::name)
                .filter(name -> name.startsWith(timeline))
                .reduce(segment, (one, other) -> one.compareTo(other) < 0 ? other : one);
    }

    /** Returns the segments of a timeline, newest first. */
    List<Path> newestFirst(int timeline) {
        return segments().stream()
                .filter(file -> name(file).startsWith("%08X".formatted(timeline)))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Returns all segments, in no particular order. */
    List<Path> segments() {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> name(file).matches("[0-9A-F]{24}")).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
