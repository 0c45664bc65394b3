package io.pgbaton.backup.restore;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedFile;
import io.pgbaton.backup.archive.ArchivedWal;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.cluster.time.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Provides the WAL files that a recovering copy requests. The copy itself has no access to the
 * repository: its {@code restore_command} creates a request file in a directory, and waits for a
 * response file there. {@link WalPrefetch} writes most responses in advance.
 *
 * <p>An unreachable repository therefore fails the recovery, whereas PostgreSQL would treat it as
 * the end of the WAL and start up. A missing or damaged segment does end the WAL, and is recorded.
 */
final class WalSupply implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(WalSupply.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /**
     * The directory for requests and responses, relative to the copy's data directory, where
     * PostgreSQL runs {@code restore_command}.
     */
    static final String NAME = "pgbaton-wal";

    /**
     * The suffix of a response. The requested file is next to it, unless the repository lacks it.
     */
    static final String RESPONSE_SUFFIX = ".answer";

    /**
     * The copy's {@code restore_command}. A request has the shell's process ID, because PostgreSQL
     * may ask for a file twice.
     */
    static final String COMMAND =
            ": >%1$s/%%f-$$.asked; until [ -e %1$s/%%f.answer ]; do sleep 0.01; done; rm %1$s/%%f.answer; [ -e %1$s/%%f ] && exec mv %1$s/%%f \"%%p\""
                    .formatted(NAME);

    private final Path directory;
    private final Path data;
    private final BackupTool tool;
    private final ArchivedWal archived;
    private final boolean growing;
    private final int highestTimeline;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final WalPrefetch prefetch;
    private volatile @Nullable String problem;
    private volatile @Nullable String hole;
    private volatile long newest = -1;

    /**
     * Starts a thread that serves the copy's requests.
     *
     * @param data the copy's data directory
     * @param start the position at which replay starts
     * @param growing whether segments after the listed ones are provided too. Without a recovery
     *     target, replay might never catch up with a busy primary
     * @param highestTimeline the highest timeline that is in use
     */
    WalSupply(
            Path data,
            BackupTool tool,
            ArchivedWal archived,
            Lsn start,
            boolean growing,
            int highestTimeline) {
        this.directory = CopyOwner.createPrivateDirectory(data.resolve(NAME));
        this.data = data;
        this.tool = tool;
        this.archived = archived;
        this.growing = growing;
        this.highestTimeline = highestTimeline;
        this.prefetch =
                new WalPrefetch(
                        directory,
                        archived,
                        archived.names().number(start),
                        threads,
                        segment -> tool.fetch(segment, data, directory.resolve(segment)));
        empty();
        prefetch.advanceTo(archived.names().number(start) - 1);
        threads.execute(this::serve);
    }

    /** Throws the error that stopped the supply of WAL, if there is one. */
    void requireNoFailure() {
        String failure = problem;
        if (failure != null) {
            throw new BackupException(failure);
        }
    }

    /**
     * Returns a message that names the missing or damaged segment at which the WAL ended, or null
     * if there is none.
     */
    @Nullable String gapMessage() {
        return hole;
    }

    /**
     * Returns a message that names the missing or damaged segment once PostgreSQL has reached the
     * end of the WAL, or null if there is none. PostgreSQL treats a damaged record as the end, and
     * requests no later segments.
     */
    @Nullable String gapAtEndOfRecovery() {
        return hole == null && newest >= 0 ? archived.earlyStopError(newest).orElse(null) : hole;
    }

    private void serve() {
        try {
            do {
                for (Path request :
                        files().stream()
                                .filter(file -> file.toString().endsWith(".asked"))
                                .toList()) {
                    Files.delete(request);
                    answer(String.valueOf(request.getFileName()).replaceFirst("-.*", ""));
                }
            } while (Wait.sleep(POLL_INTERVAL));
        } catch (IOException | UncheckedIOException e) {
            problem = "cannot provide WAL files in " + directory + ": " + e.getMessage();
        } catch (RuntimeException e) {
            problem = Failures.reason(e, LOG);
        }
    }

    private void answer(String file) throws IOException {
        if (file.endsWith(".history")) {
            provideHistory(file);
        } else if (archived.names().includes(file)) {
            long number = archived.names().number(file);
            newest = Math.max(newest, number);
            prefetch.advanceTo(number);
            if (prefetch.claim(file)) {
                return;
            }
            provideSegment(file, number);
        }
        // Any other segment has WAL that is not in the timeline's history. PostgreSQL would replay
        // it in place of a missing one.
        Files.createFile(directory.resolve(file + RESPONSE_SUFFIX));
    }

    /**
     * PostgreSQL gives the copy the first timeline without a history file, so a file is made up for
     * each used timeline that the archive lacks.
     */
    private void provideHistory(String file) throws IOException {
        int timeline = ArchivedFile.timelineOf(file);
        if (timeline > archived.names().history().timeline() && timeline <= highestTimeline) {
            CopyOwner.chown(Files.writeString(directory.resolve(file), "# in use\n"));
        } else {
            var _ = tool.fetch(file, data, directory.resolve(file));
        }
    }

    private void provideSegment(String file, long number) throws IOException {
        try {
            if ((growing || number <= archived.last())
                    && !tool.fetch(file, data, directory.resolve(file))) {
                Files.deleteIfExists(directory.resolve(file));
                hole =
                        archived.gapError(file)
                                .orElse(
                                        number == archived.last()
                                                ? "WAL segment "
                                                        + file
                                                        + " was deleted from the repository during the restore"
                                                : hole);
            }
        } catch (DamagedFile e) {
            Files.deleteIfExists(directory.resolve(file));
            hole = e.getMessage();
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private void empty() {
        try {
            for (Path file : files()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new BackupException("cannot empty " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Stops all downloads, and deletes the files that were not needed. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        empty();
    }
}
