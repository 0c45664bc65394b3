package io.pgbaton.cluster.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;

/** Validates documents against share/cluster.schema.json, and lists the keys that it defines. */
final class ClusterSchema {

    /** The root of the checkout. */
    static final Path ROOT = Path.of("../..");

    private static final ObjectMapper JSON = new ObjectMapper();

    static final JsonNode TREE = load();

    private static final Schema SCHEMA =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(TREE.toString());

    private ClusterSchema() {}

    /** Parses YAML as an editor does, resolving aliases and merge keys. */
    static JsonNode parse(String yaml) {
        Object document = new Yaml().load(yaml);
        return JSON.valueToTree(document);
    }

    /** Returns the schema's errors for a document; empty if the document is valid. */
    static List<String> errors(JsonNode document) {
        return SCHEMA.validate(document.toString(), InputFormat.JSON).stream()
                .map(Object::toString)
                .toList();
    }

    /**
     * Returns the subschemas that apply to each key, by the key's path, such as {@code
     * /spec/nodes/port}. A path does not include the positions in lists.
     */
    static Map<String, List<JsonNode>> keys() {
        Map<String, List<JsonNode>> keys = new TreeMap<>();
        collect(TREE, "", keys);
        keys.remove("");
        return keys;
    }

    private static void collect(JsonNode schema, String path, Map<String, List<JsonNode>> keys) {
        if (schema.isMissingNode()) {
            return;
        }
        keys.computeIfAbsent(path, any -> new ArrayList<>()).add(schema);
        if (schema.has("$ref")) {
            collect(TREE.at(schema.get("$ref").asText().substring(1)), path, keys);
        }
        for (String keyword : List.of("then", "else", "items")) {
            collect(schema.path(keyword), path, keys);
        }
        for (String keyword : List.of("allOf", "anyOf")) {
            schema.path(keyword).forEach(part -> collect(part, path, keys));
        }
        for (Map.Entry<String, JsonNode> key : schema.path("properties").properties()) {
            collect(key.getValue(), path + "/" + key.getKey(), keys);
        }
    }

    private static JsonNode load() {
        try {
            return JSON.readTree(ROOT.resolve("share/cluster.schema.json").toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
