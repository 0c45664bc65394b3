package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.events.GeneratedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the tables of the cluster file's reference from share/cluster.schema.json. Each table
 * follows a comment that lists its keys; {@code spec.nodes.*} means the keys of that section.
 */
class KeyReferenceTest {

    private static final Path PAGE = ClusterSchema.ROOT.resolve("docs/reference/cluster-file.md");
    private static final Pattern TABLE = Pattern.compile("(<!-- keys: (.*) -->\n)(?:\\|.*\n)*");
    private static final Map<String, List<JsonNode>> KEYS = ClusterSchema.keys();

    /** The name under which each definition was first listed. Several keys can share one. */
    private final Map<JsonNode, String> listed = new IdentityHashMap<>();

    @Test
    void shouldListEveryKeyOfTheSchema() throws IOException {
        // When
        String page =
                TABLE.matcher(Files.readString(PAGE))
                        .replaceAll(found ->
                                Matcher.quoteReplacement(found.group(1) + table(found.group(2))));

        // Then
        GeneratedFiles.hold(PAGE, page);
        assertThat(KEYS.keySet())
                .filteredOn(path -> children(path).isEmpty() && !path.contains("/options/"))
                .allMatch(path -> listed.containsKey(definition(path)), "is listed in " + PAGE);
    }

    private String table(String keys) {
        StringBuilder table =
                new StringBuilder("| key | default | meaning |\n| --- | --- | --- |\n");
        for (String key : keys.split(" ", -1)) {
            String path = "/" + key.replace('.', '/');
            if (key.endsWith(".*")) {
                String section = path.substring(0, path.length() - 2);
                children(section).forEach(child -> addRows(table, child, section + "/" + child));
            } else {
                addRows(table, key, path);
            }
        }
        return table.toString();
    }

    private void addRows(StringBuilder table, String name, String path) {
        JsonNode key = definition(path);
        listed.put(key, name);
        // libpq's manual describes the connection options.
        List<String> children = path.endsWith("/options") ? List.of() : children(path);
        String twin =
                children.isEmpty()
                        ? null
                        : listed.get(definition(path + "/" + children.getFirst()));
        String meaning =
                Stream.of(
                                key.path("description").asText(),
                                choices(path),
                                twin == null
                                        ? ""
                                        : "It has the same keys as `"
                                                + twin.substring(0, twin.lastIndexOf('.'))
                                                + "`.",
                                key.has("x-manual")
                                        ? "[Details](../" + key.get("x-manual").asText() + ")"
                                        : "")
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" "));
        table.append("| `%s` | %s | %s |\n".formatted(name, fallback(path), meaning));
        if (twin == null) {
            children.forEach(child -> addRows(table, name + "." + child, path + "/" + child));
        }
    }

    /** Lists the allowed values, unless the description names them all. */
    private static String choices(String path) {
        String description = definition(path).path("description").asText();
        List<String> values =
                schemas(path)
                        .flatMap(schema -> schema.path("enum").valueStream())
                        .map(JsonNode::asText)
                        .toList();
        return values.stream().allMatch(description::contains)
                ? ""
                : values.stream().collect(Collectors.joining("`, `", "Values: `", "`."));
    }

    private static String fallback(String path) {
        JsonNode value = definition(path).path("default");
        if (!value.isMissingNode()) {
            return "`"
                    + (value.isValueNode()
                            ? value.asText()
                            : value.toString().replace("\"", "").replace(",", ", "))
                    + "`";
        }
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        boolean required =
                schemas(path.substring(0, slash))
                        .filter(section -> section.path("properties").path(name).has("description"))
                        .flatMap(section -> section.path("required").valueStream())
                        .anyMatch(key -> key.asText().equals(name));
        return required ? "required" : "";
    }

    /** Returns the names of a section's keys, in the order of the schema. */
    private static List<String> children(String path) {
        List<String> names = new ArrayList<>();
        schemas(path)
                .flatMap(section -> section.path("properties").propertyStream())
                .filter(key -> key.getValue().has("description"))
                .forEach(key -> names.add(key.getKey()));
        return names;
    }

    private static JsonNode definition(String path) {
        return schemas(path)
                .filter(schema -> schema.has("description"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the schema has no key " + path));
    }

    private static Stream<JsonNode> schemas(String path) {
        return path.isEmpty()
                ? Stream.of(ClusterSchema.TREE)
                : KEYS.getOrDefault(path, List.of()).stream();
    }
}
