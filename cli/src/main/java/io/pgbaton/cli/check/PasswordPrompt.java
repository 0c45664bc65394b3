package io.pgbaton.cli.check;

import io.pgbaton.cli.CommandException;
import io.pgbaton.connect.process.Subprocess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Reads the password for {@code -W} when input or output is redirected, so that Java has no
 * console. As in psql, it comes from the controlling terminal, or else from standard input.
 */
final class PasswordPrompt {

    private static final Path TERMINAL = Path.of("/dev/tty");

    private PasswordPrompt() {}

    static String read(String question, PrintWriter err) {
        boolean terminal = stty("-echo");
        Thread restore = new Thread(() -> stty("echo"));
        Runtime.getRuntime().addShutdownHook(restore);
        err.print(question);
        err.flush();
        try (InputStream in = terminal ? Files.newInputStream(TERMINAL) : System.in) {
            return Objects.requireNonNullElse(
                    new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                            .readLine(),
                    "");
        } catch (IOException e) {
            throw new CommandException(
                    "the password cannot be read; use PGPASSWORD or ~/.pgpass", e);
        } finally {
            stty("echo");
            Runtime.getRuntime().removeShutdownHook(restore);
            err.println();
        }
    }

    /** Applies a setting to the controlling terminal. Returns false if there is no terminal. */
    private static boolean stty(String setting) {
        try {
            Process stty =
                    new Subprocess(List.of("stty", setting))
                            .inputFrom(Redirect.from(TERMINAL.toFile()))
                            .start();
            return stty.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }
}
