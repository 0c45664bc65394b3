package io.pgbaton.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.operator.objects.Side;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The API server drops a field that the CRD lacks, and the operator ignores one that its record
 * lacks.
 */
class SchemaTest {

    @Test
    void shouldDescribeTheFieldsOfTheRecords() {
        assertThat(fields("/properties/spec"))
                .containsExactlyInAnyOrderElementsOf(components(BatonClusterSpec.class));
        Map.of(
                        "storage",
                        BatonClusterSpec.Storage.class,
                        "resources",
                        BatonClusterSpec.Resources.class,
                        "databases/items",
                        BatonClusterSpec.Database.class,
                        "roles/items",
                        BatonClusterSpec.Role.class,
                        "backup",
                        BackupSpec.class,
                        "restore",
                        RestoreSpec.class,
                        "import",
                        ImportSpec.class,
                        "pgbouncer",
                        BatonClusterSpec.PgBouncer.class,
                        "services/properties/readWrite",
                        BatonClusterSpec.Exposure.class)
                .forEach((field, type) ->
                        assertThat(fields("/properties/spec/properties/" + field))
                                .containsExactlyInAnyOrderElementsOf(components(type)));
        assertThat(fields("/properties/status"))
                .containsExactlyInAnyOrderElementsOf(components(BatonClusterStatus.class));
        assertThat(fields("/properties/status/properties/conditions/items"))
                .containsExactlyInAnyOrderElementsOf(
                        components(BatonClusterStatus.Condition.class));
    }

    @Test
    void shouldAllowTheVersionsThatHaveASide() {
        assertThat(
                        Resources.schema()
                                .at("/properties/spec/properties/postgres/enum")
                                .valueStream()
                                .map(JsonNode::asInt))
                .isEqualTo(Side.VERSIONS);
    }

    @Test
    void shouldAllowNoMorePodsThanTheCertificatesName() {
        for (String field : List.of("nodes", "pools")) {
            assertThat(
                            Resources.schema()
                                    .at("/properties/spec/properties/" + field + "/maximum")
                                    .asInt())
                    .isBetween(1, BatonClusterSpec.MAX_PODS);
        }
    }

    private static List<String> fields(String pointer) {
        return Resources.schema()
                .at(pointer + "/properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> components(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(component ->
                        Optional.ofNullable(
                                        component.getAccessor().getAnnotation(JsonProperty.class))
                                .map(JsonProperty::value)
                                .orElse(component.getName()))
                .toList();
    }
}
