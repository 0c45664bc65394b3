package io.pgbaton.coordinator.domain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PoolReachabilityTest {

    @ParameterizedTest
    @EnumSource
    void shouldNameWhatIsWrongWithAPoolThatAnswers(ClusterSpec.PoolType type) {
        // Given
        ClusterSpec.Pool pool =
                new ClusterSpec.Pool(
                        "rw",
                        type,
                        "10.0.0.9:9898",
                        List.of("orders"),
                        ClusterSpec.Route.PRIMARY,
                        null,
                        new ClusterSpec.Role("pgbaton", Path.of("/p")));
        PoolReachability seen =
                new PoolReachability(
                        true, "answers", List.of("it has no backend for pg3"), List.of());

        // When
        SwitchoverReport.Check check = PoolReachability.check(pool, Map.of("rw", seen));

        // Then
        assertThat(check.passed()).isTrue();
        assertThat(check.detail()).endsWith("it has no backend for pg3");
    }
}
