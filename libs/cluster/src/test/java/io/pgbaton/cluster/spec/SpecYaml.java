package io.pgbaton.cluster.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.pgbaton.cluster.store.SpecValues;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Writes a cluster specification as a cluster file, with every key set explicitly. Only the values
 * that the records hold in another form than the file need code here.
 */
final class SpecYaml {

    private static final YAMLMapper YAML = new YAMLMapper();

    private SpecYaml() {}

    static String of(ClusterSpec spec) {
        ObjectNode values = (ObjectNode) SpecValues.of(spec);
        values.remove("name");
        values.findParents("encryption").forEach(role -> ((ObjectNode) role).remove("encryption"));
        if (spec.failover().noLogins().isZero()) {
            values.withObjectProperty("failover").put("noLogins", "alert");
        }
        for (JsonNode pool : values.path("pools")) {
            if (pool.path("type").asText().equals("pgbouncer")) {
                ((ObjectNode) pool).remove("port");
            }
        }
        ObjectNode regions = values.putObject("regions");
        spec.regions()
                .byHost()
                .forEach((host, region) -> regions.withArrayProperty(region).add(host));
        if (spec.backup() != null) {
            convertBackup(spec.backup(), values.withObjectProperty("backup"));
        }
        ObjectNode file =
                YAML.createObjectNode().put("apiVersion", "pgbaton.io/v1").put("kind", "Cluster");
        file.putObject("metadata").put("name", spec.name());
        try {
            return YAML.writeValueAsString(file.set("spec", values));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void convertBackup(Backup backup, ObjectNode values) {
        values.put("timeZone", backup.schedule().zone().toString());
        for (String schedule : List.of("schedule", "incremental", "drills")) {
            if (values.has(schedule)) {
                values.set(schedule, values.path(schedule).path("cron"));
            }
        }
        if (backup.engine() != Backup.Engine.PGBACKREST) {
            values.remove(List.of("stanza", "from"));
        }
    }
}
