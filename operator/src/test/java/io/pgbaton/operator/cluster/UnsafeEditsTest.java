package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ClusterFileText;
import io.pgbaton.operator.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UnsafeEditsTest {

    @Test
    void shouldRefuseToLowerOrRemoveALimitThatThePrimaryRunsWith() {
        ClusterSpec before = spec("parameters: { max_connections: 300 }");
        for (String lower : List.of("parameters: { max_connections: 200 }", "")) {
            assertThatThrownBy(
                            () -> UnsafeEdits.requireNothingLowered(before, spec(lower), primary()))
                    .hasMessageContaining("set it to 300 or more");
            assertThatCode(
                            () ->
                                    UnsafeEdits.requireNothingLowered(
                                            before, spec(lower), primary("max_connections")))
                    .doesNotThrowAnyException();
        }
        assertThatCode(
                        () ->
                                UnsafeEdits.requireNothingLowered(
                                        before,
                                        spec("parameters: { max_connections: 301 }"),
                                        primary()))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldRefuseALimitBelowTheDefaultThatThePrimaryRunsWith() {
        assertThatThrownBy(
                        () ->
                                UnsafeEdits.requireNothingLowered(
                                        spec(""),
                                        spec("parameters: { max_worker_processes: 4 }"),
                                        null))
                .hasMessageContaining("set it to 8 or more");
        assertThatCode(
                        () ->
                                UnsafeEdits.requireNothingLowered(
                                        spec("parameters: { max_connections: 50 }"),
                                        spec(""),
                                        primary()))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldKnowTheDefaultOfEveryLimit() throws IOException {
        assertThat(UnsafeEdits.DEFAULT_LIMITS).containsOnlyKeys(Parameters.LIMITS);
        assertThat(Files.readAllLines(Path.of("../k8s/base/postgresql.conf")))
                .filteredOn(line -> Parameters.LIMITS.stream().anyMatch(line::startsWith))
                .isNotEmpty()
                .isSubsetOf(
                        Parameters.LIMITS.stream()
                                .map(name -> name + " = " + UnsafeEdits.DEFAULT_LIMITS.get(name))
                                .toList());
    }

    @Test
    void shouldLowerWalLevelOnlyBeforeItTookEffect() {
        ClusterSpec logical = spec("parameters: { wal_level: Logical }");
        assertThatThrownBy(() -> UnsafeEdits.requireNothingLowered(logical, spec(""), primary()))
                .hasMessageContaining("set it to logical");
        assertThatCode(
                        () ->
                                UnsafeEdits.requireNothingLowered(
                                        logical, spec(""), primary("wal_level")))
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
