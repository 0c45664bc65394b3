package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.RestoreDirectories;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A PostgreSQL server running on a restored copy. It listens only on a Unix socket in its data
 * directory, and stops when this process exits for any reason.
 */
public final class CopyServer implements AutoCloseable {

    private static final String SCRIPT = "/io/pgbaton/backup/restore/run-copy";

    private static final long SHUTDOWN_TIMEOUT_SECONDS = 120;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Path data;
    private final ServerPrograms programs;
    private final Process process;

    private CopyServer(Path data, ServerPrograms programs, Process process) {
        this.data = data;
        this.programs = programs;
        this.process = process;
    }

    /**
     * Returns whether this process can isolate a copy in namespaces, with no network access and no
     * write access outside the copy's own directories.
     */
    static boolean canIsolate() {
        return CopyOwner.isRoot()
                && Program.runAsCurrentUser(
                                List.of(
                                        "unshare",
                                        "--mount",
                                        "--net",
                                        "--ipc",
                                        "--propagation",
                                        "private",
                                        "true"))
                        .succeeded();
    }

    /** Starts the server, without waiting for it to accept connections. */
    public static CopyServer start(Path data, ServerPrograms programs, boolean isolated) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                script(),
                                "run-copy",
                                data.toString(),
                                new RestoreDirectories(data).tablespaces().toString(),
                                isolated ? "yes" : "no"));
        command.addAll(
                CopyOwner.commandLine(List.of(programs.path("postgres"), "-D", data.toString())));
        File log = data.resolve(CopyLog.NAME).toFile();
        Subprocess server =
                Program.withCleanEnvironment(command)
                        .withVariables(Map.of("RUN_COPY", script()))
                        .outputTo(Redirect.to(log));
        try {
            return new CopyServer(data, programs, server.startWithOpenInput());
        } catch (IOException e) {
            throw new BackupException(
                    "cannot start PostgreSQL on the restored copy in "
                            + data
                            + ": "
                            + e.getMessage(),
                    e);
        }
    }

    public boolean runs() {
        return process.isAlive();
    }

    /**
     * Waits until the server accepts connections, and returns the tab-separated result of a query
     * in database {@code postgres}.
     *
     * @throws BackupException if the server fails to start; the message quotes its error
     */
    public String awaitReadyAndQuery(String user, String query) {
        while (true) {
            Optional<String> answer = tryQuery(user, "postgres", query);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (!runs() || Thread.currentThread().isInterrupted()) {
                throw new BackupException("the restored copy failed to start: " + startupError());
            }
            Wait.sleep(POLL_INTERVAL);
        }
    }

    /**
     * Runs a query and returns its tab-separated result, or empty if it fails, for example because
     * the server does not accept connections yet.
     */
    public Optional<String> tryQuery(String user, String database, String query) {
        Program.Result ended =
                Program.run(
                        List.of(
                                programs.path("psql"),
                                "--no-psqlrc",
                                "--no-align",
                                "--tuples-only",
                                "--field-separator=\t",
                                "--host=" + data,
                                "--username=" + user,
                                "--dbname=dbname=" + Sql.conninfoValue(database),
                                "--command=" + query));
        return ended.succeeded() ? Optional.of(ended.output().strip()) : Optional.empty();
    }

    /**
     * Executes statements that contain secrets. They are passed in a private file, because any user
     * can read a command line.
     *
     * @return whether all statements succeeded
     */
    boolean executeSecret(String user, String database, String statements) {
        Path file = data.resolve("pgbaton-statements");
        try {
            Files.deleteIfExists(file);
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, statements);
            CopyOwner.chown(file);
            return execute(user, database, file, "--set=ON_ERROR_STOP=1").succeeded();
        } catch (IOException e) {
            throw new BackupException("cannot write " + file + ": " + e.getMessage(), e);
        } finally {
            delete(file);
        }
    }

    /** Executes an SQL file with psql. The returned output includes any errors. */
    public Program.Result execute(String user, String database, Path file, String option) {
        return Program.run(
                List.of(
                        programs.path("psql"),
                        "--no-psqlrc",
                        "--quiet",
                        option,
                        "--host=" + data,
                        "--username=" + user,
                        "--dbname=dbname=" + Sql.conninfoValue(database),
                        "--file=" + file),
                Map.of(),
                Program.Limit.WORK);
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new BackupException("cannot delete " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether recovery has ended, according to the status line of {@code postmaster.pid}.
     */
    boolean isReady() {
        try {
            return Files.readAllLines(data.resolve("postmaster.pid"), StandardCharsets.ISO_8859_1)
                    .stream()
                    .anyMatch(line -> line.strip().equals("ready"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the error with which the server has stopped. */
    public String startupError() {
        return new CopyLog(data).startupError();
    }

    /** Shuts the server down cleanly, and waits for it to exit. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The process has already exited.
        }
        try {
            if (!process.waitFor(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                Subprocess.terminate(process, Program.TERMINATION_GRACE);
            }
        } catch (InterruptedException e) {
            Subprocess.terminate(process, Program.TERMINATION_GRACE);
            Thread.currentThread().interrupt();
        }
    }

    private static String script() {
        try (InputStream in = CopyServer.class.getResourceAsStream(SCRIPT)) {
            if (in == null) {
                throw new IllegalStateException("no resource " + SCRIPT);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + SCRIPT, e);
        }
    }
}
