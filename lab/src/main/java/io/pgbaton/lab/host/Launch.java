package io.pgbaton.lab.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The parameters for starting a server process.
 *
 * @param command the server's command line
 * @param asPostgres whether the owner of the databases runs it, instead of the user of the lab
 * @param environment environment variables in addition to PATH, HOME and LANG
 * @param priority its scheduling priority
 * @param mounts the arguments of each {@code mount} command to run in the process's private mount
 *     namespace
 */
public record Launch(
        List<String> command,
        boolean asPostgres,
        Map<String, String> environment,
        Priority priority,
        List<List<String>> mounts) {

    public static Launch asRoot(List<String> command) {
        return new Launch(command, false, Map.of(), Priority.USUAL, List.of());
    }

    /**
     * Returns a launch as the postgres user, because PostgreSQL and PgBouncer refuse to run as
     * root.
     */
    public static Launch asPostgres(List<String> command) {
        return new Launch(command, true, Map.of(), Priority.USUAL, List.of());
    }

    public Launch with(Priority other) {
        return new Launch(command, asPostgres, environment, other, mounts);
    }

    /**
     * Gives the server a private /tmp, so that two labs on one machine do not share its fixed-name
     * files there.
     */
    public Launch withOwnTmp() {
        return mounting("-t", "tmpfs", "none", "/tmp");
    }

    /** Gives the server a file as its /etc/hosts. */
    public Launch withHostsFile(Path file) {
        return mounting("--bind", file.toString(), "/etc/hosts");
    }

    private Launch mounting(String... arguments) {
        return new Launch(
                command,
                asPostgres,
                environment,
                priority,
                Stream.concat(mounts.stream(), Stream.of(List.of(arguments))).toList());
    }

    public Launch {
        command = List.copyOf(command);
        mounts = List.copyOf(mounts);
        environment = Map.copyOf(environment);
    }
}
