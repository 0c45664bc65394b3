package io.pgbaton.node;

import io.pgbaton.cluster.domain.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Truncates a stopped standby's WAL at a fork, and saves the rest in files that end in {@code
 * .past-fork}. Each step can be repeated after a crash.
 *
 * <p>Servers reuse old segments under future names, so a segment counts only if its page header has
 * the page's own address (PostgreSQL, xlog_internal.h, XLogPageHeaderData; xlogrecord.h).
 */
final class WalTail {

    private static final String SUFFIX = ".past-fork";
    private static final int PAGE_ADDRESS = 8;
    private static final int SEGMENT_SIZE = 32;
    private static final int PAGE_SIZE = 36;
    private static final int SHORT_HEADER = 24;
    private static final int LONG_HEADER = 40;

    private final Path directory;

    WalTail(Path directory) {
        this.directory = directory;
    }

    /**
     * Sets aside all WAL of this timeline from the fork on.
     *
     * @return whether there was any
     */
    boolean cut(int timeline, Lsn fork) throws IOException {
        boolean found = false;
        for (Path segment : new WalDirectory(directory).newestFirst(timeline)) {
            found |= cut(segment, fork.bytes());
        }
        DataFiles.sync(directory);
        return found;
    }

    private boolean cut(Path segment, long fork) throws IOException {
        long size = Files.size(segment);
        String name = String.valueOf(segment.getFileName());
        long start =
                (Long.parseLong(name.substring(8, 16), 16) << 32)
                        + Long.parseLong(name.substring(16), 16) * size;
        if (start + size <= fork || size < LONG_HEADER) {
            return false;
        }
        Path aside = segment.resolveSibling(name + SUFFIX);
        try (FileChannel file =
                FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer wal =
                    file.map(FileChannel.MapMode.READ_ONLY, 0, size).order(ByteOrder.nativeOrder());
            if (wal.getLong(PAGE_ADDRESS) != start || wal.getInt(SEGMENT_SIZE) != size) {
                return false;
            }
            if (start >= fork) {
                Files.move(segment, aside, StandardCopyOption.ATOMIC_MOVE);
                return true;
            }
            int offset = (int) (fork - start);
            boolean record = hasRecord(wal, start, offset);
            if (record) {
                Files.copy(segment, aside, StandardCopyOption.REPLACE_EXISTING);
                DataFiles.sync(aside);
            }
            // Zero the rest even if it holds no record: the new primary has the valid WAL from here
            // on.
            ByteBuffer zeros = ByteBuffer.allocate((int) size - offset);
            while (zeros.hasRemaining()) {
                file.write(zeros, offset + (long) zeros.position());
            }
            file.force(true);
            return record;
        }
    }

    /**
     * Returns whether a record header at the offset links back to a position shortly before the
     * fork.
     */
    private static boolean hasRecord(ByteBuffer wal, long start, int offset) {
        int page = wal.getInt(PAGE_SIZE);
        int header = offset % page == 0 ? offset + SHORT_HEADER : offset;
        int link =
                (header + Long.BYTES) % page == 0
                        ? header + Long.BYTES + SHORT_HEADER
                        : header + Long.BYTES;
        if (link + Long.BYTES > wal.limit()) {
            return wal.getInt(header) != 0;
        }
        long previous = wal.getLong(link);
        return wal.getInt(header) != 0
                && wal.getLong(link - link % page + PAGE_ADDRESS) == start + link - link % page
                && previous < start + offset
                && previous >= start - wal.limit();
    }
}
