package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.server.CommandJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The exit status and output of one run of {@code pgbaton check}. */
public record CheckResult(int status, String out, String err) {

    /**
     * Runs {@code pgbaton check} with the password in PGPASSWORD, and asserts that the output does
     * not contain it.
     */
    public static CheckResult by(CommandJvm jvm, String password, String... arguments) {
        List<String> command = new ArrayList<>(jvm.words());
        command.add("check");
        command.addAll(List.of(arguments));
        CheckResult checked = of(command, Map.of("PGPASSWORD", password), "");
        System.out.println(
                "check " + String.join(" ", arguments) + "\n" + checked.out + checked.err);
        if (!password.isEmpty()) {
            assertThat(checked.out + checked.err).doesNotContain(password);
        }
        return checked;
    }

    /** Runs a command with additional environment variables and the given standard input. */
    static CheckResult of(List<String> command, Map<String, String> environment, String input) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String out =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            String err =
                    new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            return new CheckResult(process.onExit().join().exitValue(), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the standard output as a single line. */
    public String outputAsLine() {
        return out.replaceAll("\\s+", " ");
    }

    /** Parses the standard output of a run with {@code --json}. */
    public JsonNode json() {
        return Json.read(out, JsonNode.class);
    }
}
