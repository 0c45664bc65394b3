package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
     * and otherwise {@code spec.database}.
     */
    public static Map<String, String> connection(
            Blueprint blueprint, String role, String password, String authority) {
        Names names = blueprint.names();
        String host = names.host(names.object(Services.READ_WRITE));
        String database =
                blueprint.spec().databases().stream()
                        .filter(one -> one.owner().equals(role) && !role.equals(Roles.APPLICATION))
                        .map(BatonClusterSpec.Database::name)
                        .findFirst()
                        .orElse(blueprint.spec().database());
        String path = "/" + database + "?sslmode=require";
        String address = host + ":" + Services.POOL_PORT + path;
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
                String.valueOf(Services.POOL_PORT),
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
                .forEach(
                        (role, password) ->
                                file.append(
                                        "\"%s\" \"%s\"\n"
                                                .formatted(role, password.replace("\"", "\"\""))));
        return Map.of(AUTH_FILE, file.toString());
    }

    /** Returns a role's password from the values of the Secret {@link #POOL_USERS}. */
    public static Optional<String> poolPassword(Map<String, String> values, String role) {
        String start = "\"" + role + "\" \"";
        return values.getOrDefault(AUTH_FILE, "")
                .lines()
                .filter(line -> line.startsWith(start))
                .map(
                        line ->
                                line.substring(start.length(), line.length() - 1)
                                        .replace("\"\"", "\""))
                .findFirst();
    }

    /** Returns the cluster's certificates, by the name of their Secret. */
    public static Map<String, Subject> certificates(Names names, BatonClusterSpec spec) {
        Map<String, Subject> all =
                new TreeMap<>(
                        Map.of(
                                names.object(NODE_TLS),
                                nodes(names),
                                names.object(POOL_TLS),
                                pools(names)));
        if (spec.backup() != null) {
            all.put(names.object(SCHEDULER_TLS), scheduler(names));
        }
        return all;
    }

    /**
     * Returns the certificate of the backup-scheduler, as a client of etcd and of pgBackRest on the
     * nodes.
     */
    private static Subject scheduler(Names names) {
        return new Subject(names.backupUser(), List.of(Subject.ETCD_CLIENT, "localhost"));
    }

    /** Returns the certificate of the nodes, for PostgreSQL and as a client of etcd. */
    private static Subject nodes(Names names) {
        return subject(
                names.nodeUser(),
                Stream.of(Services.READ_ONLY, Services.PRIMARY)
                        .flatMap(suffix -> names.clientNames(names.object(suffix)).stream()),
                number -> names.host(names.node(number)));
    }

    /** Returns the certificate of the pools, for PgBouncer and as a client of etcd. */
    private static Subject pools(Names names) {
        return subject(
                names.poolUser(),
                names.clientNames(names.object(Services.READ_WRITE)).stream(),
                names::poolHost);
    }

    private static Subject subject(String user, Stream<String> services, IntFunction<String> pod) {
        return new Subject(
                user,
                Stream.of(
                                Stream.of(Subject.ETCD_CLIENT, "localhost"),
                                services,
                                IntStream.range(0, BatonClusterSpec.MOST_PODS).mapToObj(pod))
                        .flatMap(hosts -> hosts)
                        .toList());
    }
}
