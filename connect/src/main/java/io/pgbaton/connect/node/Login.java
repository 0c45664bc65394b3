package io.pgbaton.connect.node;

import io.pgbaton.cluster.spec.ClusterSpec.Role;
import org.jspecify.annotations.Nullable;

/**
 * How to log in: a role, the database and the application_name.
 *
 * @param replication whether to speak the replication protocol ({@code replication=database})
 * @param password as a person gave it, empty for none; null: the role's file has it
 * @param options the further parameters of a user's connection string; null for pgbaton's own roles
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

    /** With the password of the role's file. */
    public Login(Role role, String database, String applicationName, boolean replication) {
        this(role, database, applicationName, replication, null, null);
    }

    /** Of the control role, to look and change nothing: it takes no lock (I11). */
    public static Login look(Role role, String database) {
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
