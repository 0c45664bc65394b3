package io.pgbaton.cli.node;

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
 * The {@code pg_wal} of a data directory. A segment's name is timeline, then the upper and the
 * lower part of its number, eight hexadecimal digits each (PostgreSQL, xlog_internal.h,
 * XLogFileName).
 */
record WalFolder(Path path) {

    private static final long HIGH_PART = 1L << 32;

    /** The newest timeline that it has segments of; empty when it has none. */
    OptionalInt timeline() {
        return segments().stream()
                .mapToInt(file -> Integer.parseUnsignedInt(name(file).substring(0, 8), 16))
                .max();
    }

    /** The segment that a position lies in, where it is there. */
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

    /** The last segment from there on; servers make some ahead, which are still empty. */
    String last(String segment) {
        String timeline = segment.substring(0, 8);
        return segments().stream()
                .map(WalFolder::name)
                .filter(name -> name.startsWith(timeline))
                .reduce(segment, (one, other) -> one.compareTo(other) < 0 ? other : one);
    }

    /** The segments of a timeline. */
    List<Path> newestFirst(int timeline) {
        return segments().stream()
                .filter(file -> name(file).startsWith("%08X".formatted(timeline)))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private List<Path> segments() {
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
