package io.pgbaton.coordinator.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class CommandRestartTest {

    private static final ClusterSpec.Node NODE =
            new ClusterSpec.Node("pg1", "db1", 5432, "default", 100, true);
    private static final Duration AMPLE = Duration.ofMinutes(1);

    @TempDir private Path directory;

    @Test
    void shouldNotKillTheCommandWhileTheNodeIsWorking() {
        // Given: the command ends only after its timeout has passed three times
        AtomicInteger checks = new AtomicInteger();
        NodeActivity working =
                _ -> {
                    if (checks.incrementAndGet() == 3) {
                        assertThat(directory.resolve("done").toFile().mkdir()).isTrue();
                    }
                    return NodeActivity.State.WORKING;
                };

        // Then
        assertThat(
                        restart(
                                "until [ -e done ]; do sleep 0.05; done; echo >>runs",
                                Duration.ofMillis(100),
                                working))
                .isEmpty();
        assertThat(directory.resolve("runs")).hasSize(1);
    }

    @Test
    void shouldKillTheCommandIfTheNodeShowsNoProgress() {
        assertThat(restart("sleep 600", Duration.ofMillis(100), _ -> NodeActivity.State.RUNNING))
                .hasValueSatisfying(why -> assertThat(why).contains("timed out"));
    }

    @Test
    void shouldRunTheCommandAgainIfItGaveUpBeforeTheServerStopped() {
        // When
        Optional<String> problem =
                restart(
                        "[ -e runs ]; first=$?; echo >>runs; exit $first",
                        AMPLE,
                        workingUntilFirstRunThen(NodeActivity.State.DOWN));

        // Then
        assertThat(problem).isEmpty();
        assertThat(directory.resolve("runs")).hasSize(2);
    }

    @Test
    void shouldNotRunTheCommandAgainIfItGaveUpBeforeTheServerStarted() {
        // When
        Optional<String> problem =
                restart(
                        "echo >>runs; exit 1",
                        AMPLE,
                        workingUntilFirstRunThen(NodeActivity.State.RUNNING));

        // Then
        assertThat(problem).isEmpty();
        assertThat(directory.resolve("runs")).hasSize(1);
    }

    private NodeActivity workingUntilFirstRunThen(NodeActivity.State state) {
        AtomicInteger checksAfterRun = new AtomicInteger();
        return _ ->
                Files.exists(directory.resolve("runs")) && checksAfterRun.incrementAndGet() > 5
                        ? state
                        : NodeActivity.State.WORKING;
    }

    private Optional<String> restart(String script, Duration timeout, NodeActivity activity) {
        List<String> command = List.of("sh", "-c", "cd \"$0\"; " + script, directory.toString());
        return new CommandRestart(new ClusterSpec.Command(command, timeout), activity, _ -> true)
                .run(NODE);
    }
}
