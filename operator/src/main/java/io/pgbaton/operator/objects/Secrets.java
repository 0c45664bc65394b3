package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Describes a cluster's Secrets. */
public final class Secrets {

    public static final String PASSWORDS = "passwords";

    /**
     * The copy of {@link #PASSWORDS} that the pods mount. It changes together with the SQL script.
     */
    public static final String MOUNTED_PASSWORDS = "mounted-passwords";

    static final String NODE_TLS = "postgres-tls";
    static final String POOL_TLS = "pgbouncer-tls";
    static final String SCHEDULER_TLS = "scheduler-tls";

    /** The Secret with the backup tools' configuration. */
    public static final String REPOSITORY = "repository";

    /** The Secret with the nodes' SQL script, and the source of a new cluster's data. */
    public static final String SETUP = "postgres-setup";

    public static final String POOL_USERS = "pgbouncer-users";

    static final String AUTH_FILE = "users";

    private Secrets() {}

    /**
     * Returns the metadata of the Secret from which applications read a role's connection settings.
     */
    public static ObjectMeta ofRole(Blueprint blueprint, String role) {
        return blueprint.kept(
                blueprint
                        .names()
                        .object(
                                role.equals(Roles.APPLICATION)
                                        ? role
                                        : "role-" + role.replace('_', '-')));
    }

    /**
     * Returns a role's connection settings. They name the first database that a further role owns,
     * and otherwise {@code spec.database}. Those of a role that the pools do not know name the
     * primary.
     */
    public static Map<String, String> connection(
            Blueprint blueprint, String role, boolean pooled, String password, String authority) {
        Names names = blueprint.names();
        String host = names.host(names.object(pooled ? Services.READ_WRITE : Services.PRIMARY));
        int port = pooled ? Services.POOL_PORT : Services.POSTGRES_PORT;
        String database =
                blueprint.spec().databases().stream()
                        .filter(one -> one.owner().equals(role) && !role.equals(Roles.APPLICATION))
                        .map(BatonClusterSpec.Database::name)
                        .findFirst()
                        .orElse(blueprint.spec().database());
        String path = "/" + database + "?sslmode=require";
        String address = host + ":" + port + path;
        String direct =
                names.host(names.object(Services.PRIMARY)) + ":" + Services.POSTGRES_PORT + path;
        String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        return Map.of(
                "uri",
                "postgresql://" + role + ":" + encoded + "@" + address,
                "jdbc-uri",
                "jdbc:postgresql://" + address + "&user=" + role + "&password=" + encoded,
                "direct-uri",
                "postgresql://" + role + ":" + encoded + "@" + direct,
                "direct-jdbc-uri",
                "jdbc:postgresql://" + direct + "&user=" + role + "&password=" + encoded,
                "host",
                host,
                "port",
                String.valueOf(port),
                "dbname",
                database,
                "username",
                role,
                "password",
                password,
                "ca.crt",
                authority);
    }

    /** Returns the values of the Secret {@link #POOL_USERS}: PgBouncer's {@code auth_file}. */
    public static Map<String, String> poolUsers(Map<String, String> passwords) {
        StringBuilder file = new StringBuilder();
        new TreeMap<>(passwords)
                .forEach((role, password) ->
                        file.append(
                                "\"%s\" \"%s\"\n".formatted(role, password.replace("\"", "\"\""))));
        return Map.of(AUTH_FILE, file.toString());
    }

    /** Returns a role's password from the values of the Secret {@link #POOL_USERS}. */
    public static Optional<String> poolPassword(Map<String, String> values, String role) {
        String start = "\"" + role + "\" \"";
        return values.getOrDefault(AUTH_FILE, "")
                .lines()
                .filter(line -> line.startsWith(start))
                .map(line ->
                        line.substring(start.length(), line.length() - 1).replace("\"\"", "\""))
                .findFirst();
    }
}
