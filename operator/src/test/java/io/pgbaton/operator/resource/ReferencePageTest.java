package io.pgbaton.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.events.GeneratedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the reference page of the resource from the chart's CRD. */
class ReferencePageTest {

    private static final String HEAD =
            """
            # The resource BatonCluster

            <!-- Generated from k8s/chart/templates/crd.yaml by ReferencePageTest with -Dregenerate=true. -->

            These are the fields of `pgbaton.io/v1alpha1`, as `kubectl explain batoncluster` shows them. [Installation on Kubernetes](../install/kubernetes.md) describes their use.
            """;

    @Test
    void shouldDescribeEveryFieldOfTheCrd() {
        StringBuilder page = new StringBuilder(HEAD);
        for (String section : List.of("spec", "status")) {
            page.append(
                    "\n## "
                            + section
                            + "\n\n| field | values | default | meaning |\n| --- | --- | --- | --- |\n");
            rows("", Resources.schema().at("/properties/" + section)).forEach(page::append);
        }
        GeneratedFiles.hold(Path.of("../docs/reference/batoncluster.md"), page.toString());
    }

    private static List<String> rows(String prefix, JsonNode object) {
        List<String> required =
                object.path("required").valueStream().map(JsonNode::asText).toList();
        List<String> rows = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : object.path("properties").properties()) {
            String name = prefix + entry.getKey();
            JsonNode field = entry.getValue();
            JsonNode fallback = field.path("default");
            assertThat(field.path("description").asText())
                    .as("the description of " + name)
                    .isNotEmpty();
            rows.add(
                    "| `%s` | %s | %s | %s |\n"
                            .formatted(
                                    name,
                                    values(field),
                                    required.contains(entry.getKey())
                                            ? "required"
                                            : fallback.isValueNode()
                                                    ? "`" + fallback.asText() + "`"
                                                    : "",
                                    field.path("description").asText()));
            rows.addAll(rows(name + ".", field));
            // The fields of these lists' entries are Kubernetes' own.
            if (!List.of("tolerations", "conditions").contains(name)) {
                rows.addAll(rows(name + "[].", field.path("items")));
            }
        }
        return rows;
    }

    private static String values(JsonNode field) {
        if (field.has("enum")) {
            return field.path("enum")
                    .valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .collect(Collectors.joining(", "));
        }
        if (field.has("maximum")) {
            return field.path("minimum").asText() + " to " + field.path("maximum").asText();
        }
        return field.has("items")
                ? "list of " + values(field.path("items")) + "s"
                : field.path("type").asText("integer or string");
    }
}
