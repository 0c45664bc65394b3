package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.stream.Collectors;

/**
 * The result of one node's attempt to log in to another node as the replication role.
 *
 * @param detail libpq's error, or why the login was not attempted; empty on success
 */
public record LoginAttempt(String from, String to, Result result, String detail) {

    /** The outcome of a replication login test. */
    public enum Result {
        SUCCEEDED,
        /** The node could not stream from the other one. */
        FAILED,
        /**
         * The node could stream, but could not connect to database postgres, which pg_rewind needs.
         */
        NO_REWIND,
        UNTESTED
    }

    /** Returns libpq's error as one line, without the address, which differs for each node. */
    String cause() {
        return detail.lines()
                .filter(line ->
                        !line.startsWith("\t") && !line.startsWith("password retrieved from file"))
                .map(line ->
                        line.replaceFirst("^connection to server .*? failed: (FATAL: +)?", "")
                                .strip())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the remedy for a failed login. If libpq's message is translated, the advice is
     * generic.
     */
    String remedy(ClusterSpec.Replication role) {
        if (detail.contains("password authentication failed")) {
            return "put the role's current password into %s on the hosts that connect, and check that it has not expired"
                    .formatted(role.passFile());
        }
        if (detail.contains("no password supplied")) {
            return "on the hosts that connect, %s must exist, belong to PostgreSQL's system user, have mode 0600, and have a line that matches every node, such as *:*:*:%s:PASSWORD"
                    .formatted(role.passFile(), role.user());
        }
        if (detail.contains("pg_hba.conf")) {
            return "correct pg_hba.conf, and reload";
        }
        if (detail.contains("max_wal_senders")) {
            return "close unneeded replication connections, or raise max_wal_senders";
        }
        if (detail.contains("certificate")
                || detail.contains("SSL")
                || detail.contains("private key")) {
            return "check the certificates, and the files of credentials.replication.options on the hosts that connect";
        }
        return "check the role, %s, listen_addresses and the network between the nodes"
                .formatted(role.passFile());
    }

    /** Describes a failed login, as a clause that follows the name of the connecting node. */
    public String failure(ClusterSpec.Replication role) {
        return "cannot log in to %s as the replication role %s (%s): %s"
                .formatted(to, role.user(), cause(), remedy(role));
    }
}
