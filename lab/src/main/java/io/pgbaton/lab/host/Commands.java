package io.pgbaton.lab.host;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs short external commands to completion. */
public final class Commands {
    private Commands() {}

    /**
     * Runs a command and returns its output.
     *
     * @throws LabFailure if the command fails; the exception includes its output
     */
    public static String run(String... command) {
        return run("", List.of(command));
    }

    /** Starts a long-running command without waiting for it, and discards its output. */
    public static void start(String... command) {
        try {
            new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw unstartable(command[0], e);
        }
    }

    /** Runs a command as the postgres user, with the given text as its standard input. */
    public static String runAsPostgres(String input, List<String> command) {
        List<String> whole = new ArrayList<>(Machine.asPostgres());
        whole.addAll(command);
        return run(input, whole);
    }

    private static String run(String input, List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status != 0) {
                throw new LabFailure(
                        "'%s' exited with status %d".formatted(String.join(" ", command), status),
                        output.strip());
            }
            return output;
        } catch (IOException e) {
            throw unstartable(command.getFirst(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted: " + String.join(" ", command), "Run it again.", e);
        }
    }

    private static LabFailure unstartable(String command, IOException e) {
        return new LabFailure(
                "cannot run '" + command + "': " + e.getMessage(), "Is the toolbox complete?", e);
    }
}
