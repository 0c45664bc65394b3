package io.pgbaton.lab;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.ServerProcess;
import io.pgbaton.lab.server.Server;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Shuts down cleanly the JVMs that are recording AOT caches, because they write the recording only
 * on a clean exit.
 */
record Recordings(HostGroups groups, ServerProcess processes) {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    void keep(List<Server> servers, Consumer<String> progress) {
        List<Server> recording =
                servers.stream()
                        .filter(Server::recording)
                        .filter(server -> processes.signal(server.name(), server.host(), "TERM"))
                        .toList();
        if (recording.isEmpty()) {
            return;
        }
        progress.accept("saving the JVMs' AOT caches for faster starts (once per build)");
        try {
            Await.until(
                    "the AOT caches of " + recording.size() + " JVMs",
                    TIMEOUT,
                    () -> recording.stream().noneMatch(s -> groups.host(s.host()).populated()));
        } catch (LabFailure e) {
            // Continue without the recordings; the next lab starts as slowly as this one.
        }
        recording.forEach(Server::keepRecording);
    }
}
