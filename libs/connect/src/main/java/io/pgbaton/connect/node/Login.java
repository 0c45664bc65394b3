package io.pgbaton.connect.node;

import io.pgbaton.cluster.spec.ClusterSpec.Role;
import org.jspecify.annotations.Nullable;

/**
 * The parameters for logging in to PostgreSQL: role, database and {@code application_name}.
 *
 * @param replication whether to use the replication protocol ({@code replication=database})
 * @param password the password that the user supplied, empty for none, or null to read the role's
 *     password file
 * @param options the other parameters of a user's connection string, or null for pgbaton's own
 *     roles
 * @param purpose the purpose of a {@linkplain #resumable resumable} login; null for a fresh one
 */
public record Login(
        Role role,
        String database,
        String applicationName,
        boolean replication,
        @Nullable String password,
        @Nullable ClientOptions options,
        @Nullable String purpose) {

    /** The SQLSTATE of a login whose password is wrong or missing. */
    public static final String INVALID_PASSWORD = "28P01";

    /** Creates a login that uses the role's password file. */
    public Login(Role role, String database, String applicationName, boolean replication) {
        this(role, database, applicationName, replication, null, null, null);
    }

    /**
     * Returns a login of the control role for a session that only reads, and therefore takes no
     * lock (I11).
     */
    public static Login readOnly(Role role, String database) {
        return new Login(role, database, "pgbaton-look", false);
    }

    public Login asReplication() {
        return new Login(role, database, applicationName, true, password, options, purpose);
    }

    /**
     * Returns this login for a check that is repeated. A process has one unfinished login for each
     * node and purpose. That login continues after its caller's timeout, and the next caller gets
     * the session. The session may therefore be older than the call, so it cannot prove that a
     * server has reloaded its configuration [T13].
     */
    public Login resumable(String purpose) {
        return new Login(role, database, applicationName, replication, password, options, purpose);
    }

    @Override
    public String toString() {
        return role.user() + " in " + database + " as " + applicationName;
    }
}
