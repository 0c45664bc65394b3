package io.pgbaton.lab.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How a server process is started.
 *
 * @param command the server's own command line
 * @param user the system user it runs as
 * @param environment variables besides PATH, HOME and LANG
 * @param priority whether it goes before others
 * @param mounts the arguments of each {@code mount} that only this process sees
 */
public record Launch(
        List<String> command,
        String user,
        Map<String, String> environment,
        Priority priority,
        List<List<String>> mounts) {

    public static Launch asRoot(List<String> command) {
        return new Launch(command, "root", Map.of(), Priority.USUAL, List.of());
    }

    /** PostgreSQL and PgBouncer refuse to run as root. */
    public static Launch asPostgres(List<String> command) {
        return new Launch(command, "postgres", Map.of(), Priority.USUAL, List.of());
    }

    public Launch with(Priority other) {
        return new Launch(command, user, environment, other, mounts);
    }

    /** For servers with files of fixed names in /tmp, which two labs on one machine would share. */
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
                user,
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
