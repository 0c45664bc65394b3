package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.pgbaton.operator.postgres.HbaRules;
import io.pgbaton.operator.postgres.PoolRules;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the ConfigMaps with the servers' configuration files, from those in k8s/base. */
public final class ConfigFiles {

    /** The name of the file with the access rules, for the nodes and for the pools. */
    public static final String RULES = "pg_hba.conf";

    static final String PGBOUNCER = "pgbouncer";

    /**
     * Includes the files that each pod writes when it starts, so that a running server keeps its
     * settings.
     */
    private static final String POD_SETTINGS =
            "include_if_exists '/run/pgbaton/pod.conf'\ninclude_if_exists '/run/pgbaton/extensions.conf'\n";

    private ConfigFiles() {}

    public static List<ConfigMap> of(Blueprint blueprint) {
        return Stream.concat(
                        blueprint.sides().all().stream().map(side -> postgres(blueprint, side)),
                        Stream.of(pgbouncer(blueprint)))
                .toList();
    }

    /** Returns the name of the ConfigMap of a side's nodes. */
    public static String name(Side side) {
        return side.name() + "-postgres";
    }

    private static ConfigMap postgres(Blueprint blueprint, Side side) {
        // PostgreSQL switches WAL files at archive_timeout even if archive_mode is off.
        String removed =
                "archive_mode|archive_command"
                        + (blueprint.spec().backup() == null ? "|archive_timeout" : "")
                        + (side.version() < 16 ? "|reserved_connections" : "");
        long quarterOfVolume =
                blueprint.spec().storage().size().getNumericalAmount().longValue() / 4;
        String settings = base("postgresql.conf").replaceAll("(?m)^(" + removed + ") .*\n", "");
        return configMap(
                blueprint,
                name(side),
                Map.of(
                        "postgresql.conf",
                        set(settings, "max_slot_wal_keep_size", (quarterOfVolume >> 20) + "MB")
                                + POD_SETTINGS,
                        RULES,
                        HbaRules.file(base(RULES), blueprint.spec(), blueprint.upgrading())));
    }

    /** Returns the ConfigMap of the pools. */
    public static ConfigMap pgbouncer(Blueprint blueprint) {
        BatonClusterSpec.PgBouncer wanted = blueprint.spec().pgbouncer();
        String settings =
                base("pgbouncer.ini")
                        .replace("/run/pgbouncer/databases.ini", blueprint.names().fragment());
        settings = set(settings, "auth_type", "hba\nauth_hba_file = /etc/pgbaton/" + RULES);
        settings = set(settings, "admin_users", Roles.POOL_ADMIN);
        settings = set(settings, "pool_mode", wanted.poolMode());
        settings = set(settings, "default_pool_size", wanted.poolSize());
        settings = set(settings, "max_client_conn", wanted.maxClientConnections());
        if (wanted.poolMode().equals("session") || !wanted.resetAfterTransaction()) {
            // PgBouncer's default is DISCARD ALL at the end of a session.
            settings = settings.replaceAll("(?m)^server_reset_query.*\n", "");
        }
        settings += "max_db_connections = " + wanted.maxDatabaseConnections() + "\n";
        return configMap(
                blueprint,
                blueprint.names().object(PGBOUNCER),
                Map.of("pgbouncer.ini", settings, RULES, PoolRules.file(blueprint.spec())));
    }

    private static String set(String file, String name, Object value) {
        return file.replaceFirst("(?m)^" + name + " = .*", name + " = " + value);
    }

    private static ConfigMap configMap(
            Blueprint blueprint, String name, Map<String, String> files) {
        return new ConfigMapBuilder().withMetadata(blueprint.owned(name)).withData(files).build();
    }

    private static String base(String name) {
        try (InputStream in =
                Objects.requireNonNull(ConfigFiles.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
