package io.pgbaton.coordinator.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link HostCommand} with real processes. */
class HostCommandTest {

    private static final ClusterSpec.Node NODE =
            new ClusterSpec.Node("r1", "10.0.0.1", 5432, "eu", 100, true);
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir Path directory;

    @Test
    void shouldSubstituteHostAndNodeInEachArgument() {
        // Given
        HostCommand command = command(LONG, "touch", directory.resolve("{node}-{host}").toString());

        // When
        HostCommand.Result result = command.run();

        // Then
        assertThat(result.end()).isEqualTo(HostCommand.End.DONE);
        assertThat(directory.resolve("r1-10.0.0.1")).exists();
    }

    @Test
    void shouldReportAFailedCommand() {
        // When
        List<HostCommand.Result> results =
                List.of(
                        command(LONG, "false").run(),
                        command(LONG, directory.resolve("none").toString()).run());

        // Then
        assertThat(results)
                .extracting(HostCommand.Result::end)
                .containsExactly(HostCommand.End.FAILED, HostCommand.End.NOT_STARTED);
    }

    @Test
    void shouldReportTheLastOutputLineAndNotWaitForBackgroundProcesses() throws IOException {
        // Given
        Path server = directory.resolve("server");

        // When
        HostCommand.Result result =
                command(
                                LONG,
                                "sh",
                                "-c",
                                "sleep 600 & echo $! >"
                                        + server
                                        + "; echo first; echo 'no such unit' >&2; exit 5")
                        .run();

        // Then
        assertThat(result)
                .isEqualTo(
                        new HostCommand.Result(
                                HostCommand.End.FAILED, "exited with status 5: no such unit"));
        ProcessHandle left =
                ProcessHandle.of(Long.parseLong(Files.readString(server).strip())).orElseThrow();
        assertThat(left.isAlive()).isTrue();
        left.destroyForcibly();
    }

    @Test
    void shouldKillACommandAndItsChildProcessesOnTimeout() {
        // Given
        HostCommand command = command(Duration.ofMillis(100), "sh", "-c", "sleep 600 & wait");

        // When
        HostCommand.Result result = command.run();

        // Then
        assertThat(result.end()).isEqualTo(HostCommand.End.TIMED_OUT);
        await().untilAsserted(() -> assertThat(children()).isEmpty());
    }

    @Test
    void shouldStopACanceledCommand() throws Exception {
        // Given
        HostCommand command =
                command(
                        LONG,
                        "sh",
                        "-c",
                        "touch " + directory.resolve("began") + "; sleep 600 & wait");
        CompletableFuture<HostCommand.Result> result = CompletableFuture.supplyAsync(command::run);
        await().until(() -> Files.exists(directory.resolve("began")));

        // When
        command.cancel();

        // Then
        assertThat(result.get().end()).isEqualTo(HostCommand.End.WITHDRAWN);
        assertThat(command.run().end()).isEqualTo(HostCommand.End.WITHDRAWN);
        await().untilAsserted(() -> assertThat(children()).isEmpty());
    }

    @Test
    void shouldRunOnlyPermittedPrograms() {
        // Given
        PermittedPrograms permitted =
                PermittedPrograms.listed(List.of("true", "sh -c true {host}"));

        // When
        List<HostCommand.Result> results =
                Stream.of(
                                List.of("true", "x"),
                                List.of("sh", "-c", "true", "{host}"),
                                List.of("sh", "-c", "true"))
                        .map(command ->
                                new HostCommand(
                                                new ClusterSpec.Command(command, LONG),
                                                NODE,
                                                permitted)
                                        .run())
                        .toList();

        // Then
        assertThat(results)
                .containsExactly(
                        new HostCommand.Result(HostCommand.End.DONE, "exited with status 0"),
                        new HostCommand.Result(HostCommand.End.DONE, "exited with status 0"),
                        new HostCommand.Result(
                                HostCommand.End.NOT_STARTED,
                                "sh is not allowed by this coordinator's setting pgbaton.programs"));
        assertThat(command(LONG, "sh", "-c", "true").run().failureReason()).isEmpty();
    }

    private static HostCommand command(Duration timeout, String... command) {
        return new HostCommand(new ClusterSpec.Command(List.of(command), timeout), NODE, _ -> true);
    }

    private static List<ProcessHandle> children() {
        return ProcessHandle.current()
                .descendants()
                .filter(p -> p.info().command().filter(c -> c.endsWith("/sleep")).isPresent())
                .toList();
    }
}
