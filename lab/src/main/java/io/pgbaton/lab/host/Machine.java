package io.pgbaton.lab.host;

import java.nio.file.Path;
import java.util.List;

/**
 * What differs between a lab in the toolbox and one without privileges. The latter uses unpacked
 * programs, runs all of them as one user, and shares this machine's network. {@code
 * lab/scripts/unprivileged.sh} selects it with the system property {@code lab.unpacked}.
 */
public final class Machine {
    private static final String UNPACKED = System.getProperty("lab.unpacked", "");

    /** Keeps the ports clear of this machine's own servers, and below the ephemeral range. */
    private static final int PORT_OFFSET = 20_000;

    private Machine() {}

    /** Returns whether the lab runs as root in the toolbox, with its own mounts and cgroups. */
    public static boolean privileged() {
        return UNPACKED.isEmpty();
    }

    /** Returns where a file of a Debian package is, given the path at which it is installed. */
    public static String installed(String path) {
        return UNPACKED + path;
    }

    /**
     * Returns the port for a server with this standard port. A PostgreSQL of this machine that
     * listens on all addresses also occupies its port on the lab's addresses.
     */
    public static int port(int standard) {
        return privileged() ? standard : standard + PORT_OFFSET;
    }

    /** Returns the prefix that runs a command as the user who owns the databases. */
    public static List<String> asPostgres() {
        return privileged()
                ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--")
                : List.of();
    }

    /** Makes the user who owns the databases the owner of a file or a directory tree. */
    public static void giveToPostgres(Path path) {
        if (privileged()) {
            Commands.run("chown", "-R", "postgres:postgres", path.toString());
        }
    }

    /** Returns the {@code PATH} for the servers. */
    static String searchPath() {
        return privileged()
                ? "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
                : System.getenv("PATH");
    }
}
