package io.pgbaton.backup;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The segments that a repository has of one line of a cluster's log. What was written past the
 * point where a timeline was left is not of the line.
 *
 * <p>A segment's name is its timeline, and the upper and lower part of its number, eight
 * hexadecimal digits each (PostgreSQL, xlog_internal.h, XLogFileName).
 *
 * @param line the sealed timeline with its history
 * @param segmentSize in bytes
 * @param files of those that it has, by their numbers
 */
public record ArchivedWal(TimelineHistory line, long segmentSize, SortedMap<Long, String> files) {

    private static final long HIGH_PART = 1L << 32;
    private static final int TIMELINE_DIGITS = 8;
    private static final int NUMBER_DIGITS = 16;

    /**
     * Sorts out those of the line.
     *
     * @param segments all, of whichever timeline, each with its file
     * @param line the sealed timeline with its history
     * @param segmentSize in bytes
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
     * Why a segment that the repository does not have is a hole in the log, and not its end.
     *
     * @param segment that was asked for, of any timeline
     */
    public Optional<String> hole(String segment) {
        long number = number(segment);
        return name(number).equals(segment) && !files.tailMap(number + 1).isEmpty()
                ? Optional.of(missing(segment))
                : Optional.empty();
    }

    /**
     * Why a recovery has not read all.
     *
     * @param last the last segment that it asked for; at the log's end that is the one after it
     */
    Optional<String> brokenAt(String last) {
        return files.tailMap(number(last) + 1).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "WAL segment "
                                + last
                                + " is damaged in the repository, which has later ones up to "
                                + name(files.lastKey()));
    }

    /** Whether a segment is later in the log than another. */
    boolean follows(String segment, String other) {
        return number(segment) > number(other);
    }

    /** Says that a hole is there. */
    public String missing(String segment) {
        return "WAL segment "
                + segment
                + " is missing in the repository"
                + (files.isEmpty() ? "" : ", which has later ones up to " + name(files.lastKey()));
    }

    /** The files from a position on, by the names of their segments. */
    SortedMap<String, String> since(Lsn from) {
        SortedMap<String, String> since = new TreeMap<>();
        files.tailMap(number(from)).forEach((number, file) -> since.put(name(number), file));
        return since;
    }

    /** The first that is missing from one position to another; empty where all are there. */
    public Optional<String> missing(Lsn from, Lsn to) {
        return missing(number(from), number(to));
    }

    /**
     * The first that is missing from a position on.
     *
     * @param sent the last that the primary has archived, or thinks so
     */
    public Optional<String> missing(Lsn from, String sent) {
        long last = files.isEmpty() ? 0 : files.lastKey();
        return missing(number(from), Math.max(last, number(sent)));
    }

    /** The first segment from a position on that is missing although a later one is there. */
    Optional<String> firstGap(Lsn from) {
        return files.tailMap(number(from)).isEmpty()
                ? Optional.empty()
                : missing(number(from), files.lastKey());
    }

    /** The name of the last segment; there must be one. */
    String newest() {
        return name(files.lastKey());
    }

    /** Without the segments that are later than this one. */
    ArchivedWal upTo(String segment) {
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

    /** Recovery reads each number on the newest timeline that had begun by then. */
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
