package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.pgbaton.operator.postgres.HbaRules;
import io.pgbaton.operator.postgres.Roles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds the ConfigMaps with the servers' configuration files, from those in k8s/base. */
public final class ConfigFiles {

    static final String POSTGRES = "postgres";
    static final String PGBOUNCER = "pgbouncer";

    /**
     * Includes the files that each pod writes when it starts, so that a running server keeps its
     * settings.
     */
    private static final String POD_SETTINGS =
            "include_if_exists '/run/pgbaton/pod.conf'\ninclude_if_exists '/run/pgbaton/extensions.conf'\n";

    /**
     * Keeps one client's SET, such as the empty search_path of pg_dump, away from the next client.
     * DISCARD ALL would also release advisory locks that their clients believe they hold.
     */
    private static final String POOL_SETTINGS =
            "server_reset_query = RESET ALL\nserver_reset_query_always = 1\n";

    private ConfigFiles() {}

    public static List<ConfigMap> of(Blueprint blueprint) {
        Names names = blueprint.names();
        // PostgreSQL switches WAL files at archive_timeout even if archive_mode is off.
        String removed =
                blueprint.spec().backup() == null ? "mode|command|timeout" : "mode|command";
        long quarterOfVolume =
                blueprint.spec().storage().size().getNumericalAmount().longValue() / 4;
        String postgres =
                base("postgresql.conf")
                                .replaceAll("(?m)^archive_(" + removed + ").*\n", "")
                                .replaceFirst(
                                        "(?m)^(max_slot_wal_keep_size = ).*",
                                        "$1" + (quarterOfVolume >> 20) + "MB")
                        + POD_SETTINGS;
        String pgbouncer =
                base("pgbouncer.ini")
                                .replace("/run/pgbouncer/databases.ini", names.fragment())
                                .replace(
                                        "admin_users = pgbaton",
                                        "admin_users = " + Roles.POOL_ADMIN)
                        + POOL_SETTINGS;
        return List.of(
                configMap(
                        blueprint,
                        POSTGRES,
                        Map.of(
                                "postgresql.conf",
                                postgres,
                                "pg_hba.conf",
                                HbaRules.file(base("pg_hba.conf"), blueprint.spec()))),
                configMap(blueprint, PGBOUNCER, Map.of("pgbouncer.ini", pgbouncer)));
    }

    private static ConfigMap configMap(
            Blueprint blueprint, String suffix, Map<String, String> files) {
        return new ConfigMapBuilder()
                .withMetadata(blueprint.owned(blueprint.names().object(suffix)))
                .withData(files)
                .build();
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
