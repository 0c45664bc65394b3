package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedFile;
import io.pgbaton.backup.archive.ArchivedWal;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.time.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the WAL files that a recovering copy requests. The copy itself has no access to the
 * repository: its {@code restore_command} creates a request file in a directory, and waits for a
 * response file there.
 *
 * <p>An unreachable repository therefore fails the recovery, whereas PostgreSQL would treat it as
 * the end of the WAL and start up. A missing or damaged segment does end the WAL, and is recorded.
 */
final class WalSupply implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /**
     * The directory for requests and responses, relative to the copy's data directory, where
     * PostgreSQL runs {@code restore_command}.
     */
    static final String NAME = "pgbaton-wal";

    /** The copy's {@code restore_command}. */
    static final String COMMAND =
            ": >%1$s/%%f.asked; until [ -e %1$s/%%f.answer ]; do sleep 0.01; done; rm %1$s/%%f.answer;"
                            .formatted(NAME)
                    + " [ -e %1$s/%%f ] && mv %1$s/%%f \"%%p\"".formatted(NAME);

    private final Path folder;
    private final Path data;
    private final BackupTool tool;
    private final ArchivedWal archived;
    private final Thread thread;
    private volatile @Nullable String trouble;
    private volatile @Nullable String hole;
    private volatile @Nullable String newest;

    /**
     * Starts a thread that serves the copy's requests.
     *
     * @param data the copy's data directory
     */
    WalSupply(Path data, BackupTool tool, ArchivedWal archived) {
        this.folder = CopyOwner.createPrivateDirectory(data.resolve(NAME));
        this.data = data;
        this.tool = tool;
        this.archived = archived;
        this.thread = Thread.ofVirtual().name("wal-supply").start(this::serve);
    }

    /** Returns the error that stopped the supply of WAL, or null if there is none. */
    @Nullable String failure() {
        return trouble;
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
        String last = newest;
        return hole == null && last != null ? archived.earlyStopError(last).orElse(null) : hole;
    }

    private void serve() {
        while (!Thread.currentThread().isInterrupted() && trouble == null) {
            try {
                for (String file : asked()) {
                    answer(file);
                }
            } catch (BackupException e) {
                trouble = e.getMessage();
            } catch (IOException | UncheckedIOException e) {
                trouble = "cannot provide WAL files in " + folder + ": " + e.getMessage();
            }
            Wait.sleep(POLL_INTERVAL);
        }
    }

    private List<String> asked() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".asked"))
                    .map(name -> name.substring(0, name.length() - ".asked".length()))
                    .toList();
        }
    }

    private void answer(String file) throws IOException {
        Files.delete(folder.resolve(file + ".asked"));
        boolean segment = file.matches("[0-9A-F]{24}");
        if (segment && (newest == null || archived.isLater(file, newest))) {
            newest = file;
        }
        try {
            if (!tool.fetch(file, data, folder.resolve(file)) && segment) {
                archived.gapError(file).ifPresent(missing -> hole = missing);
            }
        } catch (DamagedFile e) {
            Files.deleteIfExists(folder.resolve(file));
            hole = e.getMessage();
        }
        Files.createFile(folder.resolve(file + ".answer"));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
