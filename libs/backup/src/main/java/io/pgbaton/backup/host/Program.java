package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import io.pgbaton.connect.process.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a PostgreSQL program or a backup tool to completion. Neither runs as root, so a root process
 * starts them as the {@link CopyOwner}.
 */
public final class Program {

    /** The time that a terminated program has to clean up. */
    public static final Duration TERMINATION_GRACE = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 200;

    /** The maximum size in bytes of the output that is kept in memory. */
    private static final int MAX_OUTPUT_BYTES = 64 << 20;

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
        public static final Limit SHORT = new Limit(Duration.ofMinutes(5), false);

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
    public static Result run(List<String> command) {
        return run(command, Map.of(), Limit.SHORT);
    }

    /**
     * Runs a program as the {@link CopyOwner} with additional environment variables, which other
     * users cannot read.
     */
    public static Result run(List<String> command, Map<String, String> environment, Limit limit) {
        return stream(command, environment, limit, Program::readAll);
    }

    /** Consumes a program's output while the program runs. */
    @FunctionalInterface
    public interface OutputReader {
        /** Reads the output to its end, and returns the part that is kept in the {@link Result}. */
        String read(InputStream output) throws IOException;
    }

    /**
     * Runs a program as the {@link CopyOwner}, and passes its output to a reader on another thread.
     */
    public static Result stream(
            List<String> command,
            Map<String, String> environment,
            Limit limit,
            OutputReader reader) {
        return ended(
                command.getFirst(), CopyOwner.commandLine(command), environment, limit, reader);
    }

    /** Runs a program as the user of this process. */
    public static Result runAsCurrentUser(List<String> command) {
        return ended(command.getFirst(), command, Map.of(), Limit.WORK, Program::readAll);
    }

    private static Result ended(
            String name,
            List<String> command,
            Map<String, String> environment,
            Limit limit,
            OutputReader reader) {
        Process process = start(command, environment);
        // Read the output on another thread, so that this one can react to an interrupt.
        CompletableFuture<String> output = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> read(process, reader, output));
        CompletableFuture<Result> ended =
                process.onExit()
                        .thenCombine(
                                output, (over, message) -> new Result(over.exitValue(), message));
        Idleness idleness = new Idleness(process.toHandle(), limit.idle());
        while (true) {
            try {
                return ended.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (idleness.nanos() > limit.time().toNanos()) {
                    Subprocess.terminate(process, TERMINATION_GRACE);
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
                        "the output of %s cannot be read: %s"
                                .formatted(
                                        name,
                                        Objects.requireNonNullElse(e.getCause(), e).getMessage()),
                        e);
            } catch (InterruptedException e) {
                Subprocess.terminate(process, TERMINATION_GRACE);
                Thread.currentThread().interrupt();
                throw new BackupException(
                        name + " was terminated because the operation was interrupted", e);
            }
        }
    }

    private static Process start(List<String> command, Map<String, String> environment) {
        try {
            return withCleanEnvironment(command).withVariables(environment).start();
        } catch (IOException e) {
            throw new BackupException(
                    "cannot run " + command.getFirst() + " on this host; install it", e);
        }
    }

    /**
     * Returns a program in the C locale, without the inherited {@code PG*} environment variables,
     * which are meant for other programs.
     */
    public static Subprocess withCleanEnvironment(List<String> command) {
        return new Subprocess(command)
                .withoutVariables(name -> name.toUpperCase(Locale.ROOT).startsWith("PG"))
                .inCLocale();
    }

    private static void read(
            Process process, OutputReader reader, CompletableFuture<String> output) {
        try {
            output.complete(reader.read(process.getInputStream()));
        } catch (IOException | RuntimeException e) {
            Subprocess.terminate(process, TERMINATION_GRACE);
            output.completeExceptionally(e);
        }
    }

    private static String readAll(InputStream output) throws IOException {
        byte[] message = output.readNBytes(MAX_OUTPUT_BYTES + 1);
        if (message.length > MAX_OUTPUT_BYTES) {
            throw new IOException("it is longer than " + (MAX_OUTPUT_BYTES >> 20) + " MB");
        }
        return new String(message, StandardCharsets.UTF_8);
    }
}
