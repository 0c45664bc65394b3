package io.pgbaton.lab.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the error messages of the lab's restart script, using nodes that are not running. */
class RestartScriptTest {

    private @TempDir Path directory;

    @BeforeEach
    void writeScript() throws IOException {
        RunFolder run = new RunFolder(directory);
        Files.createDirectory(run.logs());
        Files.createDirectory(run.pids());
        new RestartScript(run, directory.resolve("no-checkout"), "http://127.0.0.1:1", Map.of())
                .write(new ServerProcess(new HostGroups(run), run.pids()));
    }

    @Test
    void shouldReportThatANodeWasNeverStarted() throws Exception {
        // When
        String reported = failure("pg9");

        // Then
        assertThat(reported)
                .isEqualTo(
                        "restart of pg9: it was never started in this lab; see "
                                + directory.resolve("logs/pg9.log"));
    }

    /** The node's process ID now belongs to another process, which must not be killed. */
    @Test
    void shouldReportThatTheNodeCouldNotBePreparedAndKillNoProcess() throws Exception {
        // Given
        Process other = new ProcessBuilder("sleep", "60").start();
        Files.writeString(directory.resolve("pids/pg1"), other.pid() + "\n");

        // When
        String reported = failure("pg1");

        // Then
        assertThat(reported).startsWith("restart of pg1: node prepare ended with status ");
        assertThat(directory.resolve("logs/pg1.log")).content().contains("restart of pg1: ");
        assertThat(other.isAlive()).isTrue();
        other.destroyForcibly();
    }

    private String failure(String node) throws IOException, InterruptedException {
        Process script =
                new ProcessBuilder(directory.resolve("restart").toString(), node)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        String reported =
                new String(script.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(script.waitFor()).isEqualTo(1);
        return reported;
    }
}
