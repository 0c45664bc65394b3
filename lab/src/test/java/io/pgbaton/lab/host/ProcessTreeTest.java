package io.pgbaton.lab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessTreeTest {

    private final List<ProcessHandle> started = new ArrayList<>();
    private @TempDir Path directory;

    @AfterEach
    void endProcesses() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void shouldKillTheDescendantsOfOneHostOnly() throws IOException {
        // Given
        ProcessTree run = new ProcessTree(directory);
        ProcessTree host = startServer(run.child("host"));
        ProcessTree other = startServer(run.child("other"));
        List<Long> pids = host.pids();

        // When
        host.kill();

        // Then
        assertThat(host.populated()).isFalse();
        await().until(() -> pids.stream().allMatch(ProcessTreeTest::hasExited));
        assertThat(other.pids()).hasSize(3);

        // When
        run.kill();

        // Then
        assertThat(run.populated()).isFalse();
    }

    @Test
    void shouldFreezeAndThaw() throws IOException {
        // Given
        ProcessTree host = startServer(new ProcessTree(directory));

        // When
        host.freeze();
        await().until(host::frozen);
        host.thaw();

        // Then
        await().until(() -> !host.frozen());
        assertThat(host.pids()).hasSize(3);
    }

    @Test
    void shouldNotKillAProcessThatHasReusedAListedId() throws IOException {
        // Given
        ProcessTree stranger = startServer(new ProcessTree(directory.resolve("stranger")));
        ProcessTree host = new ProcessTree(directory.resolve("host")).create();
        Files.writeString(host.members(), stranger.pids().getFirst() + " 1\n");

        // When
        host.kill();

        // Then
        assertThat(stranger.pids()).hasSize(3);
        assertThat(stranger.frozen()).isFalse();
    }

    /** Starts a process with two children, one of them in its own session, as a backend is. */
    private ProcessTree startServer(ProcessTree group) throws IOException {
        String script = ProcessTree.memberLine("$$") + " >>\"$1\"; cat <&3 & setsid cat <&3 & wait";
        Process server =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "exec 3<&0; " + script,
                                "-",
                                group.create().members().toString())
                        .start();
        await().until(() -> group.pids().size() == 3);
        started.add(server.toHandle());
        server.descendants().forEach(started::add);
        return group;
    }

    /** A zombie, which this machine's init process may be slow to reap, has no command line. */
    private static boolean hasExited(long pid) {
        return ProcessHandle.of(pid).flatMap(process -> process.info().command()).isEmpty();
    }
}
