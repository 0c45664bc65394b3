package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ClusterFileText;
import io.pgbaton.operator.resource.Resources;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UnsafeEditsTest {

    @Test
    void shouldRefuseToLowerOrRemoveALimitThatThePrimaryRunsWith() {
        ClusterSpec before = spec("parameters: { max_connections: 300 }");
        for (String lower : List.of("parameters: { max_connections: 200 }", "")) {
            assertThatThrownBy(
                            () -> UnsafeEdits.requireNoLowerLimit(before, spec(lower), primary()))
                    .hasMessageContaining("set it to 300 or more");
            assertThatCode(
                            () ->
                                    UnsafeEdits.requireNoLowerLimit(
                                            before, spec(lower), primary("max_connections")))
                    .doesNotThrowAnyException();
        }
        assertThatCode(
                        () ->
                                UnsafeEdits.requireNoLowerLimit(
                                        before,
                                        spec("parameters: { max_connections: 301 }"),
                                        primary()))
                .doesNotThrowAnyException();
    }

    private static ParameterReport.Node primary(String... pending) {
        return new ParameterReport.Node("orders-0", List.of(pending), new TreeMap<>(), null);
    }

    private static ClusterSpec spec(String fields) {
        return ClusterFile.read(
                        ClusterFileText.of(
                                new Blueprint(Resources.orders(fields), Resources.INSTALLATION)),
                        "test")
                .spec();
    }
}
