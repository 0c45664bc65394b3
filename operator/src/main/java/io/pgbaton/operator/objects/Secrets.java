package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.Secret;
import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes a cluster's Secrets. */
public final class Secrets {

    public static final String PASSWORDS = "passwords";
    public static final String NODE_TLS = "postgres-tls";
    public static final String POOL_TLS = "pgbouncer-tls";

    private Secrets() {}

    /** Returns the Secret from which applications read their connection settings. */
    public static Secret application(Blueprint blueprint, String password, String authority) {
        Names names = blueprint.names();
        String host = names.host(names.object(Services.READ_WRITE));
        String database = blueprint.spec().database();
        String address = host + ":" + Services.POOL_PORT + "/" + database;
        String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        return SecretData.secret(
                blueprint.kept(names.object("app")),
                Map.of(
                        "uri",
                        "postgresql://"
                                + Roles.APPLICATION
                                + ":"
                                + encoded
                                + "@"
                                + address
                                + "?sslmode=require",
                        "jdbc-uri",
                        "jdbc:postgresql://"
                                + address
                                + "?sslmode=require&user="
                                + Roles.APPLICATION
                                + "&password="
                                + encoded,
                        "host",
                        host,
                        "port",
                        String.valueOf(Services.POOL_PORT),
                        "dbname",
                        database,
                        "username",
                        Roles.APPLICATION,
                        "password",
                        password,
                        "ca.crt",
                        authority));
    }

    /** Returns the certificate of the nodes, for PostgreSQL and as a client of etcd. */
    public static Subject nodes(Names names) {
        return subject(
                names.nodeUser(),
                Stream.of(Services.READ_ONLY, Services.PRIMARY)
                        .flatMap(suffix -> names.clientNames(names.object(suffix)).stream()),
                number -> names.host(names.node(number)));
    }

    /** Returns the certificate of the pools, for PgBouncer and as a client of etcd. */
    public static Subject pools(Names names) {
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
