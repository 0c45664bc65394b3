package io.pgbaton.backup.archive;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The WAL segments in a repository that belong to one timeline history. Segments written on an old
 * timeline after the cluster switched away from it are excluded.
 *
 * <p>A segment's name consists of its timeline and the high and low parts of its number, eight
 * hexadecimal digits each (PostgreSQL, xlog_internal.h, XLogFileName).
 *
 * @param line the sealed timeline and its history
 * @param segmentSize the WAL segment size in bytes
 * @param files the repository's file for each segment, by segment number
 */
public record ArchivedWal(TimelineHistory line, long segmentSize, SortedMap<Long, String> files) {

    private static final long HIGH_PART = 1L << 32;
    private static final int TIMELINE_DIGITS = 8;
    private static final int NUMBER_DIGITS = 16;

    /**
     * Selects the segments that belong to a timeline history.
     *
     * @param segments the repository's file for each segment name, on all timelines
     * @param line the sealed timeline and its history
     * @param segmentSize the WAL segment size in bytes
     */
    public static ArchivedWal of(
            Map<String, String> segments, TimelineHistory line, long segmentSize) {
        SortedMap<Long, String> files = new TreeMap<>();
        ArchivedWal archived = new ArchivedWal(line, segmentSize, files);
        segments.forEach(
                (segment, file) -> {
                    long number = archived.number(segment);
                    if (archived.name(number).equals(segment)) {
                        files.put(number, file);
                    }
                });
        return archived;
    }

    /**
     * Returns an error message if a segment that is absent from the repository is a gap in the WAL
     * rather than its end.
     *
     * @param segment the requested segment, on any timeline
     */
    public Optional<String> gapError(String segment) {
        long number = number(segment);
        return name(number).equals(segment) && !files.tailMap(number + 1).isEmpty()
                ? Optional.of(missing(segment))
                : Optional.empty();
    }

    /**
     * Returns an error message if recovery stopped before the end of the archived WAL, which
     * indicates a damaged segment.
     *
     * @param last the last segment that recovery requested; after a complete replay, this is the
     *     one after the end of the WAL
     */
    public Optional<String> earlyStopError(String last) {
        return files.tailMap(number(last) + 1).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "WAL segment "
                                + last
                                + " is damaged in the repository, which has later segments up to "
                                + name(files.lastKey()));
    }

    /** Returns whether a segment comes later in the WAL than another. */
    public boolean isLater(String segment, String other) {
        return number(segment) > number(other);
    }

    /** Returns the error message for a missing segment. */
    public String missing(String segment) {
        return "WAL segment "
                + segment
                + " is missing from the repository"
                + (files.isEmpty()
                        ? ""
                        : ", which has later segments up to " + name(files.lastKey()));
    }

    /** Returns the files from a WAL position onward, by segment name. */
    SortedMap<String, String> filesSince(Lsn from) {
        SortedMap<String, String> since = new TreeMap<>();
        files.tailMap(number(from)).forEach((number, file) -> since.put(name(number), file));
        return since;
    }

    /** Returns the first missing segment between two WAL positions, or empty if none is missing. */
    public Optional<String> missing(Lsn from, Lsn to) {
        return missing(number(from), number(to));
    }

    /**
     * Returns the first missing segment from a WAL position onward.
     *
     * @param sent the last segment that the primary reports as archived
     */
    public Optional<String> missing(Lsn from, String sent) {
        long last = files.isEmpty() ? 0 : files.lastKey();
        return missing(number(from), Math.max(last, number(sent)));
    }

    /**
     * Returns the first segment from a WAL position onward that is missing although a later one
     * exists.
     */
    public Optional<String> firstGap(Lsn from) {
        return files.tailMap(number(from)).isEmpty()
                ? Optional.empty()
                : missing(number(from), files.lastKey());
    }

    /** Returns the name of the last segment. There must be at least one. */
    public String newest() {
        return name(files.lastKey());
    }

    /** Returns a view that omits the segments after the given one. */
    public ArchivedWal upTo(String segment) {
        return new ArchivedWal(line, segmentSize, files.headMap(number(segment) + 1));
    }

    private Optional<String> missing(long first, long last) {
        long expected = first;
        for (long number : files.subMap(first, last + 1).keySet()) {
            if (number != expected) {
                break;
            }
            expected++;
        }
        return expected > last ? Optional.empty() : Optional.of(name(expected));
    }

    /**
     * Returns the segment name for a number. Recovery reads each segment from the newest timeline
     * that had started by then.
     */
    private String name(long number) {
        int timeline = line.timeline();
        for (TimelineHistory.Switch left : line.switches()) {
            if (number < number(left.at())) {
                timeline = left.timeline();
                break;
            }
        }
        long perHighPart = HIGH_PART / segmentSize;
        return "%08X%08X%08X".formatted(timeline, number / perHighPart, number % perHighPart);
    }

    private long number(String segment) {
        int middle = TIMELINE_DIGITS + NUMBER_DIGITS / 2;
        long high = Long.parseLong(segment.substring(TIMELINE_DIGITS, middle), 16);
        long low = Long.parseLong(segment.substring(middle, TIMELINE_DIGITS + NUMBER_DIGITS), 16);
        return high * (HIGH_PART / segmentSize) + low;
    }

    private long number(Lsn at) {
        return Long.divideUnsigned(at.bytes(), segmentSize);
    }
}
