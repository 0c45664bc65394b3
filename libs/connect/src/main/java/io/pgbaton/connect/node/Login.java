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
 */
public record Login(
        Role role,
        String database,
        String applicationName,
        boolean replication,
        @Nullable String password,
        @Nullable ClientOptions options) {

    /** The SQLSTATE of a login whose password is wrong or missing. */
    public static final String INVALID_PASSWORD = "28P01";

    /** Creates a login that uses the role's password file. */
    public Login(Role role, String database, String applicationName, boolean replication) {
        this(role, database, applicationName, replication, null, null);
    }

    /**
     * Returns a login of the control role for a session that only reads, and therefore takes no
     * lock (I11).
     */
    public static Login readOnly(Role role, String database) {
        return new Login(role, database, "pgbaton-look", false);
    }

    public Login asReplication() {
        return new Login(role, database, applicationName, true, password, options);
    }

    @Override
    public String toString() {
        return role.user() + " in " + database + " as " + applicationName;
    }
}
