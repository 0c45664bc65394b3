package io.pgbaton.operator.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.pgbaton.operator.postgres.ExtensionSettings;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BackupSpec;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Writes the cluster file of a resource. All hosts and paths come from the operator, and the file
 * names no command.
 */
public final class ClusterFileText {

    private static final Map<String, String> TLS =
            Map.of("sslmode", "verify-full", "sslrootcert", Pods.TLS + "/ca.crt");

    private ClusterFileText() {}

    public static String of(Blueprint blueprint, Side side) {
        BackupSpec backup = blueprint.spec().backup();
        return of(
                blueprint,
                side,
                backup == null ? Map.of() : RepositoryFiles.section(backup, side.version()));
    }

    /** Returns the file with this section {@code backup}. */
    static String of(Blueprint blueprint, Side side, Map<String, Object> backup) {
        Names names = blueprint.names();
        BatonClusterSpec wanted = blueprint.spec();
        Map<String, Object> failover = new TreeMap<>(wanted.failover());
        failover.put("vantages", Installation.VANTAGES);
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("engine", "streaming");
        spec.put(
                "nodes",
                side.nodes(wanted.nodes()).stream()
                        .map(node -> Map.of("name", node, "host", names.host(node)))
                        .toList());
        spec.put(
                "credentials",
                Map.of(
                        "control", login(names, Roles.CONTROL),
                        "monitor", login(names, Roles.MONITOR),
                        "replication",
                                Map.of(
                                        "user",
                                        Roles.REPLICATION,
                                        "passFile",
                                        "/run/pgbaton/pgpass",
                                        "options",
                                        TLS)));
        spec.put("failover", failover);
        if (!wanted.allowedDifferences().isEmpty()) {
            spec.put("allowedDifferences", wanted.allowedDifferences());
        }
        spec.put("rejoin", Map.of("reclone", "automatic"));
        spec.put(
                "pools",
                IntStream.range(0, wanted.pools())
                        .mapToObj(number -> pool(names, number, wanted.databaseNames()))
                        .toList());
        Map.of(
                        "durability",
                        wanted.durability(),
                        "drain",
                        wanted.drain(),
                        "reads",
                        wanted.reads(),
                        "parameters",
                        ExtensionSettings.others(wanted.parameters()),
                        "backup",
                        backup)
                .forEach((key, section) -> {
                    if (!section.isEmpty()) {
                        spec.put(key, section);
                    }
                });
        Map<String, Object> file =
                Map.of(
                        "apiVersion",
                        "pgbaton.io/v1",
                        "kind",
                        "Cluster",
                        "metadata",
                        Map.of("name", names.cluster()),
                        "spec",
                        spec);
        try {
            return new YAMLMapper()
                    .writer()
                    .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .without(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .without(YAMLGenerator.Feature.SPLIT_LINES)
                    .writeValueAsString(file);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "cannot write the cluster file of " + names.cluster(), e);
        }
    }

    private static Map<String, Object> pool(Names names, int number, List<String> databases) {
        return Map.of(
                "name",
                names.pool(number),
                "type",
                "pgbouncer",
                "admin",
                names.poolHost(number) + ":6432",
                "databases",
                databases,
                "fragment",
                names.fragment(),
                "credentials",
                login(names, Roles.POOL_ADMIN));
    }

    private static Map<String, Object> login(Names names, String role) {
        return Map.of(
                "user",
                role,
                "passwordFile",
                Pods.PASSWORDS + "/" + names.passwordFile(role),
                "options",
                TLS);
    }
}
