package io.pgbaton.backup.archive;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.Optional;

/** The WAL segments in a repository that belong to one timeline history. */
public final class ArchivedWal {

    private static final long NONE = -1;

    private final SegmentSet segments;
    private final SegmentNames names;

    /** The number of the last segment, or {@link #NONE}. */
    private final long last;

    private ArchivedWal(SegmentSet segments, SegmentNames names, long last) {
        this.segments = segments;
        this.names = names;
        this.last = last;
    }

    /** Selects the segments of an archive that belong to a timeline history. */
    public static ArchivedWal of(ArchiveListing archive, SegmentNames names) {
        SegmentSet segments = archive.segments();
        long last = lastBefore(segments, names, names.history().timeline(), new Lsn(-1));
        for (TimelineHistory.Switch left : names.history().switches()) {
            last = Math.max(last, lastBefore(segments, names, left.timeline(), left.at()));
        }
        return new ArchivedWal(segments, names, last);
    }

    /** Returns the number of a timeline's last segment before the one that contains a position. */
    private static long lastBefore(SegmentSet segments, SegmentNames names, int timeline, Lsn end) {
        return segments.floor(names.name(timeline, Math.max(0, names.number(end) - 1)))
                .filter(segment ->
                        ArchivedFile.timelineOf(segment) == timeline && names.includes(segment))
                .map(names::number)
                .orElse(NONE);
    }

    /** Returns the names that the segments have in this history. */
    public SegmentNames names() {
        return names;
    }

    /** Returns whether the repository has the segment with this number. */
    public boolean has(long number) {
        return number <= last && segments.contains(names.name(number));
    }

    /** Returns the number of the last segment, or -1 if there is none. */
    public long last() {
        return last;
    }

    /**
     * Returns an error message if a segment that is absent from the repository is a gap in the WAL
     * rather than its end.
     *
     * @param segment the requested segment, on any timeline
     */
    public Optional<String> gapError(String segment) {
        return names.includes(segment) && names.number(segment) < last
                ? Optional.of(error(segment, "missing from"))
                : Optional.empty();
    }

    /**
     * Returns an error message if recovery stopped before the end of the archived WAL, which
     * indicates a damaged segment.
     *
     * @param requested the number of the last segment that recovery requested; after a complete
     *     replay, this is the one after the end of the WAL
     */
    public Optional<String> earlyStopError(long requested) {
        return requested < last
                ? Optional.of(error(names.name(requested), "damaged in"))
                : Optional.empty();
    }

    private String error(String segment, String state) {
        return "WAL segment %s is %s the repository, which has later segments up to %s"
                .formatted(segment, state, names.name(last));
    }

    /** Returns the first missing segment between two WAL positions, or empty if none is missing. */
    public Optional<String> missing(Lsn from, Lsn to) {
        return missing(names.number(from), names.number(to));
    }

    /**
     * Returns the first missing segment from a WAL position onward.
     *
     * @param sent the last segment that the primary reports as archived
     */
    public Optional<String> missing(Lsn from, String sent) {
        return missing(names.number(from), Math.max(last, names.number(sent)));
    }

    /**
     * Returns the first segment from a WAL position onward that is missing although a later one
     * exists.
     */
    public Optional<String> firstGap(Lsn from) {
        return missing(names.number(from), last);
    }

    /** Returns a view that omits the segments after the one with this number. */
    public ArchivedWal upTo(long number) {
        return new ArchivedWal(segments, names, Math.min(last, number));
    }

    private Optional<String> missing(long from, long to) {
        for (long number = from; number <= to; number++) {
            if (!has(number)) {
                return Optional.of(names.name(number));
            }
        }
        return Optional.empty();
    }
}
