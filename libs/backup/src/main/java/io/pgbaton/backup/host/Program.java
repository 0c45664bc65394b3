package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a PostgreSQL program or a backup tool to completion. Neither runs as root, so a root process
 * starts them as the {@link CopyOwner}.
 */
public final class Program {

    private static final Duration GOOD_ORDER = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 200;

    /** The maximum output size in bytes, enough for a listing of 350,000 WAL files. */
    private static final int MOST = 64 << 20;

    private Program() {}

    /**
     * The exit status and output of a program.
     *
     * @param output standard output and standard error combined
     */
    public record Result(int status, String output) {

        /** Returns whether the exit status is 0. */
        public boolean succeeded() {
            return status == 0;
        }
    }

    /**
     * The timeout for an external program. An unresponsive network share blocks any process that
     * reads it, and none of the programs has its own timeout for that.
     *
     * @param idle whether only the time in which the program is idle counts
     */
    public record Limit(Duration time, boolean idle) {

        /** The timeout for a short command. */
        public static final Limit ANSWER = new Limit(Duration.ofMinutes(5), false);

        /** The idle timeout for reading a single file of any size. */
        public static final Limit FILE = new Limit(Duration.ofMinutes(5), true);

        /**
         * The idle timeout for work on a whole database, which can take hours. It is longer than
         * pgBackRest's own timeouts for a checkpoint and for its other processes.
         */
        public static final Limit WORK = new Limit(Duration.ofHours(1), true);
    }

    /**
     * Runs a short command as the {@link CopyOwner}. Interrupting the thread terminates it.
     *
     * @throws BackupException if the program cannot be started, times out, or is interrupted
     */
    public static Result run(List<String> words) {
        return run(words, Map.of(), Limit.ANSWER);
    }

    /**
     * Runs a program as the {@link CopyOwner} with additional environment variables, which other
     * users cannot read.
     */
    public static Result run(List<String> words, Map<String, String> environment, Limit limit) {
        return ended(words.getFirst(), CopyOwner.commandLine(words), environment, limit);
    }

    /** Runs a program as the user of this process. */
    public static Result runAsCurrentUser(List<String> words) {
        return ended(words.getFirst(), words, Map.of(), Limit.WORK);
    }

    private static Result ended(
            String name, List<String> words, Map<String, String> environment, Limit limit) {
        Process process = start(words, environment);
        // Read the output on another thread, so that this one can react to an interrupt.
        CompletableFuture<String> output = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> read(process, output));
        CompletableFuture<Result> ended =
                process.onExit()
                        .thenCombine(output, (over, said) -> new Result(over.exitValue(), said));
        Idleness idleness = new Idleness(process.toHandle(), limit.idle());
        while (true) {
            try {
                return ended.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (idleness.nanos() > limit.time().toNanos()) {
                    terminate(process);
                    throw new BackupException(
                            "%s %s for %d minutes and was terminated; check whether the repository and this host's disks are responding"
                                    .formatted(
                                            name,
                                            limit.idle() ? "was idle" : "did not respond",
                                            limit.time().toMinutes()),
                            e);
                }
            } catch (ExecutionException e) {
                throw new BackupException(
                        name + " printed more than " + (MOST >> 20) + " MB and was terminated", e);
            } catch (InterruptedException e) {
                terminate(process);
                Thread.currentThread().interrupt();
                throw new BackupException(
                        name + " was terminated because the operation was interrupted", e);
            }
        }
    }

    private static Process start(List<String> words, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        cleanEnvironment(builder);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new BackupException(
                    "cannot run " + words.getFirst() + " on this host; install it", e);
        }
    }

    /**
     * Removes the inherited {@code PG*} environment variables, which are meant for other programs,
     * and sets the C locale.
     */
    public static void cleanEnvironment(ProcessBuilder builder) {
        builder.environment()
                .keySet()
                .removeIf(name -> name.toUpperCase(Locale.ROOT).startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
    }

    private static void read(Process process, CompletableFuture<String> output) {
        try {
            byte[] said = process.getInputStream().readNBytes(MOST + 1);
            if (said.length <= MOST) {
                output.complete(new String(said, StandardCharsets.UTF_8));
            } else {
                terminate(process);
                output.completeExceptionally(new IOException("output limit exceeded"));
            }
        } catch (IOException e) {
            // The program was terminated, and the code that terminated it reports why.
            output.complete("");
        }
    }

    /**
     * Terminates a process and all its descendants. Sends SIGTERM first, so that the process can
     * clean up.
     */
    public static void terminate(Process process) {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        process.destroy();
        try {
            if (!process.waitFor(GOOD_ORDER.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
