package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.ProcessGroup;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The lab's {@code restart.command}, equivalent to {@code systemctl restart postgresql} with {@code
 * pgbaton node prepare} as ExecStartPre. The script stops a node's server cleanly, prepares the
 * node, and starts it again on its host. On failure it prints the cause and exits with status 1.
 *
 * @param checkout the checkout in which the pgbaton command is built
 * @param etcd the comma-separated etcd endpoints
 * @param etcdOfSite the endpoints for each host at a site with its own etcd
 */
public record RestartScript(
        RunFolder run, Path checkout, String etcd, Map<String, String> etcdOfSite) {

    private static final String TEXT =
            """
            #!/bin/sh
            # restart NODE: stop, prepare, start. Failures are reported on standard error and in the node's log.
            set -eu
            node=$1
            # Like a service manager's job, the restart continues if the caller exits.
            if [ "${2-}" != job ]; then
                told="%2$s/restart-$$"
                mkfifo "$told"
                exec 7<>"$told"
                rm "$told"
                (setsid "$0" "$node" job &)
                exec 7</proc/self/fd/7
                read -r status <&7 || status=1
                exit "$status"
            fi
            trap 'echo $? >&7' EXIT
            # A server of another major version is named after its host, with the version as a suffix.
            case $node in
            *-[1-9][0-9]) host=${node%%-*} programs=/usr/lib/postgresql/${node##*-}/bin/ ;;
            *) host=$node programs=%6$s ;;
            esac
            log="%1$s/$node.log"
            exec 3>&2 >>"$log" 2>&1
            etcd=%5$s
            # With two sites, run on the node's host, to die with it and share its link to the other site.
            case $host in
            %9$s
            esac
            # Do not inherit the coordinator's real-time priority.
            chrt --other -p 0 $$ || echo "restart of $node: cannot reset the scheduling priority"
            fail() {
                echo "restart of $node: $1"
                echo "restart of $node: $1; see $log" >&3
                exit 1
            }
            # Process ids are reused, so a pid counts only if it is in the host's group.
            runs() { [ -n "$pid" ] && grep -qx "$(%10$s)" "%7$s"; }
            last() { cat "%2$s/$node" 2>/dev/null; }
            before=$(last) || [ "$host" != "$node" ] || fail "it was never started in this lab"
            # Serialize restarts, as a supervisor does. A caller that had to wait finds the node restarted.
            exec 9>>"$log"
            flock 9
            pid=$(last) || pid=
            if [ "$pid" != "$before" ]; then
                echo "restart of $node: another process has just restarted it"
                exit 0
            fi
            if runs; then
                said=$(kill -INT "$pid" 2>&1) || ! runs || fail "cannot stop process $pid: $said"
                # The shutdown checkpoint and the archiver can take minutes, and the shipped unit waits too.
                while runs; do sleep 0.05; done
            fi
            data=%3$s/$node/data
            as_postgres="env HOME=/var/lib/postgresql %11$s"
            $as_postgres %4$s \\
                --etcd="$etcd" --cluster=orders node prepare --node "$node" --data "$data" --bin "$programs" ||
                fail "node prepare ended with status $?"
            own=%3$s/$node/postgresql.conf
            set --
            if [ -e "$own" ]; then set -- -c "config_file=$own"; fi
            %8$s
            looks=0
            while [ "$(last)" = "$pid" ] && [ "$looks" -lt 200 ]; do
                looks=$((looks + 1))
                sleep 0.02
            done
            """;

    public RestartScript {
        etcdOfSite = Map.copyOf(etcdOfSite);
    }

    /** Returns the script's path. */
    public Path path() {
        return path(run);
    }

    /** Returns the path of a run's script. */
    public static Path path(RunFolder run) {
        return run.folder().resolve("restart");
    }

    /** Writes the script. */
    public void write(ServerProcess processes) {
        String start =
                "sh -c '%s' - %s sh -c '%s' - $as_postgres ${programs}postgres -D \"$data\" \"$@\" </dev/null 3>&- 7>&- 9>&- &"
                        .formatted(
                                ServerProcess.SUPERVISE.replace("'", "'\\''"),
                                String.join(" ", processes.places("$node", "$host")),
                                new EqualPriorities(run)
                                        .priority(Priority.DATABASE)
                                        .script()
                                        .replace("'", "'\\''"));
        RunFolder.writeAtomically(
                path(),
                TEXT.formatted(
                        run.logs(),
                        run.pids(),
                        run.of("x").getParent(),
                        command(),
                        etcd,
                        new PostgresPrograms(run).folder(),
                        processes.places("$node", "$host").get(1),
                        start,
                        sites(processes),
                        ProcessGroup.memberLine("$pid"),
                        String.join(" ", Machine.asPostgres())));
        Commands.run("chmod", "755", path().toString());
    }

    private String sites(ServerProcess processes) {
        return etcdOfSite.keySet().stream()
                .sorted()
                .map(host ->
                        "%s) etcd=%s; echo $$ >\"%s\" ;;"
                                .formatted(
                                        host, etcdOfSite.get(host), processes.places(host).get(1)))
                .collect(Collectors.joining("\n"));
    }

    private String command() {
        return new CommandJvm(checkout, run)
                .words().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    }

    /** Returns the {@code restart} section of the cluster file. */
    public String section() {
        return "  restart: { command: %s, timeout: 60s }\n"
                .formatted(List.of(path(), "\"{node}\""));
    }
}
