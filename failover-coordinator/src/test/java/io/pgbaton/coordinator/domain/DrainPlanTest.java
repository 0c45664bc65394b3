package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainPlanTest {

    private static final ClusterSpec SPEC =
            ClusterFiles.orders(
                    "pg%d",
                    "10.0.0.%d",
                    """
                      pools:
                        - name: rw
                          type: pgbouncer
                          admin: "rw.invalid:6432"
                          databases: [orders]
                          fragment: /nowhere/fragment
                          credentials: { user: c, passwordFile: /nowhere/c }
                    """);

    @ParameterizedTest
    @CsvSource({
        "30, 120, 30,",
        "600, 0, 600,",
        "600, 120, 110, query_wait_timeout of pool rw is 2m",
        "30, 10, 5, query_wait_timeout of pool rw is 10s",
        "30, 1, 2, query_wait_timeout of pool rw is 1s",
        "30, , 2, query_wait_timeout of pool rw is not reported by any health-monitor"
    })
    void shouldEndThePauseBeforeAPoolDisconnectsItsQueuedClients(
            long timeout, @Nullable Long queryWait, long pause, @Nullable String limit) {
        // Given
        PoolReachability pool =
                new PoolReachability(
                        true,
                        "answers",
                        List.of(),
                        List.of(),
                        new PoolObserved.Logins(ProbeOutcome.ANSWERED, false, 0, null),
                        queryWait == null ? null : Duration.ofSeconds(queryWait),
                        false);

        // When
        DrainPlan plan =
                DrainPlan.of(
                        new SwitchoverRequest.Drain(timeout * 1000, false),
                        Duration.ofSeconds(2),
                        SPEC,
                        Map.of("rw", pool));

        // Then
        assertThat(plan)
                .isEqualTo(
                        new DrainPlan(
                                Duration.ofSeconds(timeout),
                                Duration.ofSeconds(pause),
                                false,
                                limit));
    }

    @Test
    void shouldDescribeBothWaitsAndWhatLimitsThePause() {
        // Given
        DrainPlan plan =
                new DrainPlan(Duration.ofSeconds(30), Duration.ofSeconds(5), true, "the limit");

        // Then
        assertThat(plan.check().detail()).contains("30s", "5s", "(the limit)", "terminates");
        assertThat(plan.onlyWhilePaused().check().detail()).contains("5s").doesNotContain("30s");
        assertThat(plan.advice()).contains("5s", "the limit").endsWith(DrainPlan.ADVICE);
    }
}
