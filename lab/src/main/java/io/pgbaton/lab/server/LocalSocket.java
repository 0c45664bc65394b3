package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Machine;
import java.nio.file.Path;

/**
 * The Unix-domain socket of a PostgreSQL server, over which the lab logs in as the superuser.
 *
 * @param directory the directory of the socket in the toolbox
 */
record LocalSocket(Path directory) {

    /**
     * Returns the value for {@code unix_socket_directories} and for a client's {@code host}.
     * Without privileges this is an abstract socket, because a path below a user's home directory
     * can exceed the limit of 107 bytes.
     */
    String host() {
        return Machine.privileged()
                ? directory.toString()
                : "@pgbaton-" + Integer.toHexString(directory.hashCode());
    }

    /** Returns the line of pg_hba.conf that admits only the owner of the databases. */
    static String access() {
        return "local  all          postgres                          peer"
                + (Machine.privileged() ? "\n" : " map=lab\n");
    }

    /** Returns the pg_ident.conf that {@link #access} needs. */
    static String userMap() {
        return Machine.privileged()
                ? ""
                : "lab \"%s\" postgres\n".formatted(System.getProperty("user.name"));
    }
}
