package io.pgbaton.cluster.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Locates PostgreSQL's Unix-domain sockets. As in libpq, a host that begins with / is a socket
 * directory.
 */
public final class UnixSockets {

    private static final String PACKAGED = "/var/run/postgresql";
    private static final String BUILT_FROM_SOURCE = "/tmp";

    /** The usual default socket directories. Each build of libpq has one of them compiled in. */
    private static final List<String> DEFAULTS =
            List.of(PACKAGED, "/run/postgresql", BUILT_FROM_SOURCE);

    private UnixSockets() {}

    public static boolean isDirectory(String host) {
        return host.startsWith("/");
    }

    /**
     * Returns whether a host is a default socket directory, which the password file matches as
     * {@code localhost}.
     */
    public static boolean isDefault(String host) {
        return DEFAULTS.contains(host);
    }

    /** Returns the path of the socket file for a port. */
    public static Path file(String directory, int port) {
        return Path.of(directory, ".s.PGSQL." + port);
    }

    /**
     * Returns the first default directory that contains a socket for this port, or else the
     * directory that PostgreSQL's packages use.
     */
    static String defaultDirectory(int port) {
        return DEFAULTS.stream()
                .filter(directory -> Files.exists(file(directory, port)))
                .filter(directory ->
                        !directory.equals(BUILT_FROM_SOURCE)
                                || hasTrustedOwner(file(directory, port)))
                .findFirst()
                .orElse(PACKAGED);
    }

    /**
     * Returns whether a socket belongs to postgres or to the current user. Any local user could
     * create a socket in /tmp and ask the client for its password.
     */
    private static boolean hasTrustedOwner(Path socket) {
        try {
            return List.of("postgres", System.getProperty("user.name"))
                    .contains(Files.getOwner(socket).getName());
        } catch (IOException e) {
            return false;
        }
    }
}
