package io.pgbaton.scheduler.work;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.archive.SegmentNames;
import io.pgbaton.backup.archive.SegmentSet;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads each WAL segment of one repository once, at a limited rate, to find damaged ones. */
final class WalVerifier {

    /**
     * A batch is as much WAL as the rate allows in this time, so that the check for gaps is not
     * delayed for longer.
     */
    private static final Duration BATCH = Duration.ofMinutes(5);

    private static final int MAX_BATCH = 10_000;

    private final long bytesPerSecond;
    private final InstantSource clock;
    private final Predicate<Duration> sleep;
    private final SegmentSet intact = new SegmentSet();

    /**
     * Creates a verifier that has read nothing.
     *
     * @param megabytesPerSecond the limit for uncompressed WAL; 0 to read none
     * @param sleep waits, and returns false if it was interrupted
     */
    WalVerifier(int megabytesPerSecond, InstantSource clock, Predicate<Duration> sleep) {
        this.bytesPerSecond = (long) megabytesPerSecond << 20;
        this.clock = clock;
        this.sleep = sleep;
    }

    /** Starts a batch of the segments from a WAL position onward. */
    Batch batch(SegmentNames names, Lsn from) {
        intact.forgetBefore(names.name(names.number(from)));
        return new Batch(names, names.number(from));
    }

    /** The oldest unread segments of one listing. */
    final class Batch {

        private final SegmentNames names;
        private final long first;
        private final long size;
        private final NavigableMap<String, ArchivedFile> files = new TreeMap<>();
        private boolean overflowed;

        private Batch(SegmentNames names, long first) {
            this.names = names;
            this.first = first;
            this.size =
                    Math.clamp(
                            bytesPerSecond * BATCH.toSeconds() / names.segmentSize(), 1, MAX_BATCH);
        }

        /** Considers a file of the listing. */
        void offer(ArchivedFile file) {
            if (bytesPerSecond <= 0
                    || file.isHistory()
                    || names.number(file.name()) < first
                    || intact.contains(file.name())
                    || !names.includes(file.name())) {
                return;
            }
            files.put(file.name(), file);
            if (files.size() > size) {
                files.pollLastEntry();
                overflowed = true;
            }
        }

        /** Returns whether the listing had more unread segments than the batch holds. */
        boolean overflowed() {
            return overflowed;
        }

        /** Reads the segments, and returns the first damaged one. */
        Optional<String> firstDamaged(BackupTool tool) {
            for (ArchivedFile file : files.values()) {
                Instant due =
                        clock.instant()
                                .plus(
                                        Duration.ofSeconds(names.segmentSize())
                                                .dividedBy(bytesPerSecond));
                if (!tool.verifySegment(file)) {
                    return Optional.of(file.name());
                }
                intact.add(file.name());
                Duration rest = Duration.between(clock.instant(), due);
                if (rest.isPositive() && !sleep.test(rest)) {
                    break;
                }
            }
            return Optional.empty();
        }
    }
}
