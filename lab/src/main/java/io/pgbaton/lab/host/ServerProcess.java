package io.pgbaton.lab.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts server processes on simulated hosts.
 *
 * <p>Each server runs under its own {@code tini -s}, which is outside the host's group, so it
 * survives the host's death and reaps the orphans immediately. A slow PID 1 would leave zombies for
 * seconds, and PostgreSQL refuses to start while its lock file names a process that appears to be
 * alive. Each server has its own session, so Ctrl-C in the terminal does not reach it.
 */
public final class ServerProcess {
    /** A shell command with which the shell joins the group whose members are in the file $1. */
    private static final String JOIN = ProcessGroup.memberLine("$$") + " >>\"$1\"";

    /**
     * A script for {@code sh -c} that runs a server under its supervisor. The arguments are {@link
     * #places}, then the command.
     */
    public static final String SUPERVISE =
            JOIN
                    + " && shift && exec setsid tini -s -- sh -c '"
                    + JOIN
                    + " && echo $$ >\"$2\" && shift 2 && exec \"$@\"' - \"$@\"";

    private final HostGroups groups;
    private final Path pids;

    /**
     * Creates the launcher.
     *
     * @param pids the directory for pid files
     */
    public ServerProcess(HostGroups groups, Path pids) {
        this.groups = groups;
        this.pids = pids;
    }

    /** Starts a server, and returns its supervisor process, which exits when the server does. */
    public Process start(String name, String host, Launch launch, Path log) {
        groups.host(host).create().thaw();
        List<String> command = new ArrayList<>();
        groups.supervisors().create();
        command.addAll(List.of("sh", "-c", SUPERVISE, "-"));
        command.addAll(places(name, host));
        command.addAll(launch.priority().words());
        for (List<String> mount : launch.mounts()) {
            String script = "mount '%s' && exec \"$@\"".formatted(String.join("' '", mount));
            command.addAll(
                    List.of(
                            "unshare",
                            "--mount",
                            "--propagation=unchanged",
                            "sh",
                            "-c",
                            script,
                            "-"));
        }
        if (launch.asPostgres()) {
            command.addAll(Machine.asPostgres());
        }
        command.addAll(launch.command());
        return spawn(name, command, launch.environment(), log);
    }

    /**
     * Works like {@link #places(String, String)}, for a server that has the same name as its host.
     */
    public List<String> places(String name) {
        return places(name, name);
    }

    /**
     * Returns the files to which process ids are written at a server's start: the supervisors'
     * group, the host's group, and the server's pid file.
     */
    public List<String> places(String name, String host) {
        return List.of(
                members(groups.supervisors()),
                members(groups.host(host)),
                pids.resolve(name).toString());
    }

    /** Starts the process that holds the network namespace, which the entry script joins. */
    public Process startNetworkHolder(Path log) {
        List<String> command =
                List.of(
                        "sh",
                        "-c",
                        JOIN + " && exec setsid sleep infinity",
                        "-",
                        members(groups.network().create()));
        return spawn("network", command, Map.of(), log);
    }

    /**
     * Sends a signal to a server, whichever process started it. Returns false if it is not running.
     */
    public boolean signal(String name, String host, String signal) {
        Optional<Long> pid = pid(name, host);
        pid.ifPresent(p -> Commands.run("kill", "-" + signal, p.toString()));
        return pid.isPresent();
    }

    /**
     * Returns a server's process id, or empty if it is not running. The pid file is trusted only if
     * that process is in the host's group.
     */
    public Optional<Long> pid(String name, String host) {
        try {
            long pid = Long.parseLong(Files.readString(pids.resolve(name)).strip());
            return groups.host(host).pids().contains(pid) ? Optional.of(pid) : Optional.empty();
        } catch (NoSuchFileException | NumberFormatException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot read " + pids.resolve(name), "Check the disk for errors.", e);
        }
    }

    private static String members(ProcessGroup group) {
        return group.members().toString();
    }

    private static Process spawn(
            String name, List<String> command, Map<String, String> environment, Path log) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of("PATH", Machine.searchPath(), "HOME", "/", "LANG", "C.UTF-8"));
        builder.environment().putAll(environment);
        builder.directory(new File("/"));
        builder.redirectInput(new File("/dev/null"));
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new LabFailure("cannot start " + name + ": " + e.getMessage(), "Log: " + log, e);
        }
    }
}
