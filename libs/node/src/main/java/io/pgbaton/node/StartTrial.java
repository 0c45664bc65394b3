package io.pgbaton.node;

import io.pgbaton.connect.process.Subprocess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tests whether a stopped server would start, without changing its data. {@code postgres -C
 * shared_memory_size} runs the postmaster's checks and loads the preloaded libraries. {@code
 * postgres --check}, which initdb uses too, allocates the shared memory and semaphores.
 *
 * @param postgres the server program
 */
record StartTrial(String postgres) {

    private static final int MAX_ERROR = 200;

    /** Returns PostgreSQL's error in ASCII, or empty if the server would start with the options. */
    Optional<String> error(List<String> options) {
        return run(List.of(postgres, "-C", "shared_memory_size"), options)
                .or(() -> run(List.of(postgres, "--check"), options));
    }

    private Optional<String> run(List<String> command, List<String> options) {
        List<String> plainLog =
                List.of(
                        "-c",
                        "log_line_prefix=",
                        "-c",
                        "log_destination=stderr",
                        "-c",
                        "lc_messages=C");
        List<String> arguments =
                Stream.of(command, options, plainLog).flatMap(List::stream).toList();
        try {
            Process process =
                    new Subprocess(arguments)
                            .outputTo(Redirect.DISCARD)
                            .errorsTo(Redirect.PIPE)
                            .start();
            String errors =
                    new String(process.getErrorStream().readAllBytes(), StandardCharsets.US_ASCII);
            int status = Subprocess.await(process);
            return status == 0 ? Optional.empty() : Optional.of(firstError(errors, status));
        } catch (IOException e) {
            throw PostgresTools.cannotRun(arguments, e);
        } catch (InterruptedException e) {
            throw PostgresTools.interrupted(e);
        }
    }

    private static String firstError(String errors, int status) {
        String line =
                errors.lines()
                        .filter(text -> text.contains("FATAL:"))
                        .findFirst()
                        .or(() -> errors.lines().findFirst())
                        .orElse("exit status " + status)
                        .replaceFirst("^.*(FATAL|postgres): +", "")
                        .replaceAll("[^ -~]", "?");
        return line.substring(0, Math.min(line.length(), MAX_ERROR));
    }
}
