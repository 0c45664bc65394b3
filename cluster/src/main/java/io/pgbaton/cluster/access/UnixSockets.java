package io.pgbaton.cluster.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** PostgreSQL's Unix-domain sockets. As in libpq, a host that begins with / is their directory. */
public final class UnixSockets {

    private static final String PACKAGED = "/var/run/postgresql";
    private static final String BUILT_FROM_SOURCE = "/tmp";

    /** libpq has one of these compiled in. */
    private static final List<String> DEFAULTS =
            List.of(PACKAGED, "/run/postgresql", BUILT_FROM_SOURCE);

    private UnixSockets() {}

    public static boolean isDirectory(String host) {
        return host.startsWith("/");
    }

    /** Whether the password file calls this host {@code localhost}. */
    public static boolean isDefault(String host) {
        return DEFAULTS.contains(host);
    }

    /** The socket of the server with this port. */
    public static Path file(String directory, int port) {
        return Path.of(directory, ".s.PGSQL." + port);
    }

    /**
     * The first default directory that has a socket for this port, or else that of the packages.
     */
    static String defaultDirectory(int port) {
        return DEFAULTS.stream()
                .filter(directory -> Files.exists(file(directory, port)))
                .filter(
                        directory ->
                                !directory.equals(BUILT_FROM_SOURCE)
                                        || hasTrustedOwner(file(directory, port)))
                .findFirst()
                .orElse(PACKAGED);
    }

    /** Any local user can create a socket in /tmp, and ask the client for its password. */
    private static boolean hasTrustedOwner(Path socket) {
        try {
            return List.of("postgres", System.getProperty("user.name"))
                    .contains(Files.getOwner(socket).getName());
        } catch (IOException e) {
            return false;
        }
    }
}
