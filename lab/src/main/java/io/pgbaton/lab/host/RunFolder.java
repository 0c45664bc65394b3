package io.pgbaton.lab.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory of one lab run, with its data, secrets, logs and state. */
public record RunFolder(Path folder) {
    /**
     * The parent directory of all runs. In the toolbox, the entry script bind-mounts it from the
     * cache directory.
     */
    public static final Path RUNS = Path.of(System.getProperty("lab.runs", "/var/lib/pgbaton"));

    /**
     * The directory for files that are reused between runs: database templates, formatted Kafka
     * storage and JVM caches.
     */
    public static final Path DATA = Path.of(System.getProperty("lab.data", "/var/cache/pgbaton"));

    private static final Path CURRENT = RUNS.resolve("current");
    private static final int KEPT_RUNS = 8;
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Returns the type of the file system that holds the hosts' data, as stat(1) names it:
     * "ext2/ext3" for that whole family, or "tmpfs" for memory.
     */
    public static String fileSystem() {
        // Outside the toolbox, as in unit tests, the directory may not exist.
        Path existing = Files.exists(RUNS) ? RUNS : RUNS.getRoot();
        return Commands.run("stat", "--file-system", "--format=%T", existing.toString()).strip();
    }

    /** Creates the directory for a new run. */
    public static RunFolder create() {
        String base = LocalDateTime.now().format(DateTimeFormatter.ofPattern("MMdd-HHmmss"));
        RunFolder run = new RunFolder(RUNS.resolve(base + "-" + ProcessHandle.current().pid()));
        for (int i = 2; Files.exists(run.folder()); i++) {
            run = new RunFolder(RUNS.resolve(base + "-" + ProcessHandle.current().pid() + "-" + i));
        }
        for (Path path : List.of(run.logs(), run.pids(), run.secrets())) {
            run.make(path);
        }
        return run;
    }

    /** Returns the run that other processes' commands connect to, if there is one. */
    public static Optional<RunFolder> current() {
        try {
            return Optional.of(new RunFolder(RUNS.resolve(Files.readString(CURRENT).strip())));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", CURRENT, e);
        }
    }

    /** Returns all runs that still have a directory, oldest first. */
    public static List<RunFolder> all() {
        try (Stream<Path> paths = Files.list(RUNS)) {
            return paths.filter(Files::isDirectory)
                    .sorted(Comparator.naturalOrder())
                    .map(RunFolder::new)
                    .toList();
        } catch (IOException e) {
            throw failure("read", RUNS, e);
        }
    }

    public String name() {
        return folder.getFileName().toString();
    }

    public Path logs() {
        return folder.resolve("logs");
    }

    public Path log(String server) {
        return logs().resolve(server + ".log");
    }

    public Path pids() {
        return folder.resolve("pids");
    }

    public Path secrets() {
        return folder.resolve("secrets");
    }

    /** Returns the directory for one server's files. */
    public Path of(String server) {
        return folder.resolve("servers").resolve(server);
    }

    /** Translates a path inside the toolbox to the path that a user sees outside it. */
    public static Path seenFromOutside(Path path) {
        String outside = System.getenv("PGBATON_RUNS_SEEN_AS");
        return outside != null && path.startsWith(RUNS)
                ? Path.of(outside).resolve(RUNS.relativize(path))
                : path;
    }

    /** Makes this the run that other processes' commands connect to. */
    public void publish() {
        writeAtomically(CURRENT, name() + "\n");
    }

    /** Undoes {@link #publish}, if this run is the published one. */
    public void withdraw() {
        if (current().equals(Optional.of(this))) {
            try {
                Files.deleteIfExists(CURRENT);
            } catch (IOException e) {
                throw failure("remove", CURRENT, e);
            }
        }
    }

    /** Protects this run's logs from cleanup by later runs. */
    public void keep() {
        writeAtomically(kept(), "");
    }

    private Path kept() {
        return folder.resolve("kept");
    }

    /**
     * Deletes this run's data, and the logs of all but the latest runs and those marked with {@link
     * #keep}.
     */
    public void deleteDataAndOldRuns() {
        unmount();
        remove(folder.resolve("servers"));
        remove(pids());
        List<RunFolder> runs = all().stream().filter(run -> !Files.exists(run.kept())).toList();
        runs.stream()
                .limit(Math.max(0, runs.size() - KEPT_RUNS))
                .filter(run -> !Files.exists(run.folder().resolve("servers")))
                .forEach(run -> remove(run.folder()));
    }

    /** Replaces a file atomically. */
    public static void writeAtomically(Path path, String text) {
        Path next = path.resolveSibling("." + path.getFileName() + ".new");
        try {
            Files.writeString(next, text);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw failure("write", path, e);
        }
    }

    /**
     * Creates a directory and its parents with mode 0755 regardless of the umask, so that servers
     * can traverse them.
     */
    public Path make(Path path) {
        synchronized (RunFolder.class) {
            try {
                for (Path at = RUNS; !at.equals(path); ) {
                    at = at.resolve(at.relativize(path).getName(0));
                    if (!Files.exists(at)) {
                        Files.createDirectory(at);
                        Files.setPosixFilePermissions(
                                at, PosixFilePermissions.fromString("rwxr-xr-x"));
                    }
                }
                return path;
            } catch (IOException e) {
                throw failure("make", path, e);
            }
        }
    }

    /**
     * Unmounts everything that this process has mounted under the run directory; see
     * proc_pid_mounts(5).
     */
    private void unmount() {
        try (Stream<String> mounts = Files.lines(Path.of("/proc/self/mounts"))) {
            mounts.map(line -> line.split(" ")[1])
                    .filter(point -> Path.of(point).startsWith(folder))
                    .toList()
                    .forEach(point -> Commands.run("umount", point));
        } catch (IOException e) {
            throw failure("list the mounts in", folder, e);
        }
    }

    /**
     * Deletes a directory with retries, because an interrupted startup may still be copying files
     * into it.
     */
    private static void remove(Path path) {
        Await.until(
                seenFromOutside(path) + " to be removed",
                REMOVAL_TIMEOUT,
                () -> {
                    try {
                        Commands.run("rm", "-rf", "--one-file-system", path.toString());
                        return true;
                    } catch (LabFailure e) {
                        return false;
                    }
                });
    }

    private static LabFailure failure(String verb, Path path, IOException e) {
        return new LabFailure(
                "cannot %s %s: %s".formatted(verb, seenFromOutside(path), e.getMessage()),
                "Check that the disk is not full, and that the lab was started with ./pgbaton.",
                e);
    }
}
