package io.pgbaton.lab.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.pgbaton.events.GeneratedFiles;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares objects with a file in src/test/resources/golden. The API server's defaults are
 * included; generated values are not.
 */
final class GoldenObjects {

    private static final YAMLMapper YAML =
            YAMLMapper.builder()
                    .enable(
                            YAMLGenerator.Feature.MINIMIZE_QUOTES,
                            YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .build();

    private GoldenObjects() {}

    static void assertMatch(String file, List<JsonNode> objects) throws JsonProcessingException {
        StringBuilder text =
                new StringBuilder("# Written by OperatorApiIT with -Dregenerate=true.\n");
        for (JsonNode object : objects) {
            text.append(YAML.writeValueAsString(withoutGeneratedValues((ObjectNode) object)));
        }
        GeneratedFiles.hold(Path.of("src/test/resources/golden", file), text.toString());
    }

    private static ObjectNode withoutGeneratedValues(ObjectNode object) {
        for (String field :
                List.of(
                        "status",
                        "uid",
                        "resourceVersion",
                        "generation",
                        "creationTimestamp",
                        "clusterIPs",
                        "pgbaton.io/applied",
                        "deployment.kubernetes.io/revision")) {
            while (object.findParent(field) instanceof ObjectNode parent) {
                parent.remove(field);
            }
        }
        if (object.get("spec") instanceof ObjectNode spec
                && !spec.path("clusterIP").asText().equals("None")) {
            spec.remove("clusterIP");
        }
        if (object.path("kind").asText().equals("Secret")
                && object.get("data") instanceof ObjectNode data) {
            data.properties().forEach(value -> value.setValue(data.textNode("...")));
        }
        return object;
    }
}
