package io.pgbaton.lab.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A named token, and the {@code pgbaton} command that uses it without access to etcd or Kafka. */
record GatewayUser(Lab lab, String token, Path file) {

    /** Creates a token for the lab's cluster, and saves it in the directory. */
    static GatewayUser create(Lab lab, String name, String role, Path directory)
            throws IOException {
        String token =
                LabAdoption.cli(
                                lab,
                                "tokens",
                                "add",
                                name,
                                "--role",
                                role,
                                "--clusters",
                                LabClusterFile.CLUSTER)
                        .strip();
        return new GatewayUser(
                lab, token, Files.writeString(Files.createTempFile(directory, name, ""), token));
    }

    /** Runs the command, and returns its output; throws if it fails. */
    String cli(String... arguments) {
        return Commands.run(command(arguments).toArray(String[]::new));
    }

    /** Starts the command with its output in a file. The caller ends the process. */
    Process start(Path output, String... arguments) throws IOException {
        return new ProcessBuilder(command(arguments))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(lab.command().words());
        command.addAll(
                List.of(
                        "--gateway=" + Console.URL,
                        "--http-token-file=" + file,
                        "--etcd=127.0.0.1:1",
                        "--kafka=127.0.0.1:1"));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns the output of a command that must exit with status 1. */
    static String failure(Runnable command) {
        LabFailure failure = catchThrowableOfType(LabFailure.class, command::run);
        assertThat(failure).hasMessageContaining("exited with status 1");
        return failure.advice();
    }
}
