package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.archive.ArchivedWal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Downloads the segments that follow the one being replayed, several at a time, and answers their
 * requests in advance. A failed download is not an error, because recovery may stop before that
 * segment. Used by one thread.
 */
final class WalPrefetch {

    /** The amount of WAL that is downloaded ahead of replay, within the next two limits. */
    private static final long BYTES_AHEAD = 256L << 20;

    private static final int MIN_AHEAD = 2;
    private static final int MAX_AHEAD = 16;

    /** A download waits for the network, so more of them run than there are CPUs. */
    private static final int DOWNLOADS =
            Math.min(8, 2 * Runtime.getRuntime().availableProcessors());

    private final Path directory;
    private final ArchivedWal archived;
    private final Executor threads;
    private final Predicate<String> download;
    private final Semaphore slots = new Semaphore(DOWNLOADS, true);
    private final Map<String, CompletableFuture<Boolean>> started = new HashMap<>();
    private long next;

    /**
     * Creates the prefetch for a directory of responses.
     *
     * @param first the number of the first segment to replay
     * @param download stores a segment in the directory, and returns whether the repository has it
     */
    WalPrefetch(
            Path directory,
            ArchivedWal archived,
            long first,
            Executor threads,
            Predicate<String> download) {
        this.next = first;
        this.directory = directory;
        this.archived = archived;
        this.threads = threads;
        this.download = download;
    }

    /**
     * Starts downloading the segments after a requested one. Ignores a request that skips ahead, as
     * PostgreSQL's first one for the backup's checkpoint record does. No segment is prefetched
     * twice.
     */
    void advanceTo(long number) {
        if (number > next) {
            return;
        }
        long ahead = Math.clamp(BYTES_AHEAD / archived.names().segmentSize(), MIN_AHEAD, MAX_AHEAD);
        for (next = Math.max(next, number + 1);
                next <= number + ahead && archived.has(next);
                next++) {
            String segment = archived.names().name(next);
            started.put(segment, CompletableFuture.supplyAsync(() -> answer(segment), threads));
        }
    }

    /**
     * Waits for a segment's download if one was started, and returns whether it has answered the
     * request.
     */
    boolean claim(String segment) {
        CompletableFuture<Boolean> answered = started.remove(segment);
        return answered != null && answered.join();
    }

    private boolean answer(String segment) {
        try {
            slots.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            return answered(segment);
        } finally {
            slots.release();
        }
    }

    private boolean answered(String segment) {
        try {
            if (download.test(segment)) {
                Files.createFile(directory.resolve(segment + WalSupply.RESPONSE_SUFFIX));
                return true;
            }
        } catch (BackupException | IOException e) {
            // WalSupply repeats the download if the segment is needed, and reports the error then.
        }
        // WAL-G does not overwrite a partial file.
        var _ = directory.resolve(segment).toFile().delete();
        return false;
    }
}
