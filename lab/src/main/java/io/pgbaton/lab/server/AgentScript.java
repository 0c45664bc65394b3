package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import java.nio.file.Path;
import java.util.List;

/**
 * The lab's {@code spec.patroni.stop} and {@code start}, equivalent to {@code systemctl} with
 * {@code KillMode=process}.
 */
public record AgentScript(RunFolder run) {

    private static final String TEXT =
            """
            #!/bin/sh
            # agent stop|start NODE
            set -eu
            node=$2
            config=%1$s/$node/patroni.yml
            agent() {
                for pid in $(cat "%2$s/$node" "%2$s/$node-agent" 2>/dev/null); do
                    if grep -qsF "$config" "/proc/$pid/cmdline"; then echo "$pid"; fi
                done
            }
            grep -q . "%3$s" || { echo "host $node is down" >&2; exit 1; }
            pid=$(agent)
            if [ "$1" = stop ] && [ -n "$pid" ]; then
                kill -TERM $pid
                while [ -n "$(agent)" ]; do sleep 0.05; done
                # From now on the postmaster is the node's main process.
                head -n 1 "%1$s/$node/data/postmaster.pid" >"%2$s/$node" || :
            elif [ "$1" = start ] && [ -z "$pid" ]; then
                cd /
                chrt --other 0 sh -c '%4$s' - %5$s sh -c '%6$s' - \\
                    env HOME=/ setpriv --reuid=postgres --regid=postgres --init-groups -- \\
                    patroni "$config" </dev/null >>"%7$s/$node.log" 2>&1 &
            fi
            """;

    /** Writes the script. */
    public void write(ServerProcess processes) {
        List<String> places = processes.places("$node-agent", "$node");
        RunFolder.writeAtomically(
                path(),
                TEXT.formatted(
                        run.of("x").getParent(),
                        run.pids(),
                        places.get(1),
                        escaped(ServerProcess.SUPERVISE),
                        String.join(" ", places),
                        escaped(Priority.DATABASE.script()),
                        run.logs()));
        Commands.run("chmod", "755", path().toString());
    }

    /** Stops a node's agent. PostgreSQL keeps running if Patroni is paused. */
    public void stop(String node) {
        Commands.run(path().toString(), "stop", node);
    }

    /** Starts a node's agent, without waiting for it. */
    public void start(String node) {
        Commands.run(path().toString(), "start", node);
    }

    /** Returns the entries for {@code spec.patroni}, each preceded by a comma. */
    public String entries() {
        return ", stop: { command: [%1$s, stop, \"{node}\"] }, start: { command: [%1$s, start, \"{node}\"] }"
                .formatted(path());
    }

    private Path path() {
        return path(run);
    }

    /** Returns the path of a run's script. */
    public static Path path(RunFolder run) {
        return run.folder().resolve("agent");
    }

    private static String escaped(String script) {
        return script.replace("'", "'\\''");
    }
}
