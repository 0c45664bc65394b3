package io.pgbaton.operator.resource;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.pgbaton.operator.objects.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Builds resources for tests, with the defaults of the chart's CRD. */
public final class Resources {

    public static final Installation INSTALLATION =
            new Installation(
                    "pgbaton-system",
                    List.of(),
                    "pgbaton",
                    "1",
                    "",
                    "IfNotPresent",
                    List.of(),
                    List.of("https://etcd:2379"),
                    false,
                    List.of());

    private static final YAMLMapper YAML = new YAMLMapper();

    private Resources() {}

    /** Returns the resource shop/orders, with these further fields of its spec. */
    public static BatonCluster orders(String fields) {
        ObjectNode resource =
                (ObjectNode)
                        read(
                                "{ metadata: { namespace: shop, name: orders, uid: u1, generation: 1 }, spec: { storage: { size: 1Gi }, "
                                        + fields
                                        + " } }");
        applyDefaults((ObjectNode) resource.get("spec"), schema().at("/properties/spec"));
        return new KubernetesSerialization().convertValue(resource, BatonCluster.class);
    }

    static JsonNode schema() {
        try {
            return read(Files.readString(Path.of("../k8s/chart/templates/crd.yaml")))
                    .at("/spec/versions/0/schema/openAPIV3Schema");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void applyDefaults(ObjectNode value, JsonNode schema) {
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            if (!value.has(field.getKey()) && field.getValue().has("default")) {
                value.set(field.getKey(), field.getValue().get("default"));
            }
            if (value.get(field.getKey()) instanceof ObjectNode object) {
                applyDefaults(object, field.getValue());
            } else {
                for (JsonNode item : value.path(field.getKey())) {
                    if (item instanceof ObjectNode object) {
                        applyDefaults(object, field.getValue().path("items"));
                    }
                }
            }
        }
    }

    private static JsonNode read(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
