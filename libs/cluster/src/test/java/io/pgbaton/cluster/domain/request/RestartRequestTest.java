package io.pgbaton.cluster.domain.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.domain.request.RestartRequest.State;
import io.pgbaton.cluster.domain.request.RestartRequest.Step;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartRequestTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final List<RestartStep> STOPS =
            List.of(
                    RestartStep.waiting("pg2", false, List.of("max_connections")),
                    RestartStep.waiting("pg1", true, List.of("max_connections")));

    private final RestartRequest asked = RestartRequest.request("1", "ann", null, false, NOW);

    @Test
    void shouldRestartOneNodeAtATime() {
        // Given
        RestartRequest running = asked.withPlan(STOPS);

        // When
        RestartRequest first = running.withStep(Step.RESTARTING, NOW);
        RestartRequest second = first.withStep(Step.BACK, NOW).withStep(Step.RESTARTING, NOW);
        RestartRequest done = second.withStep(Step.BACK, NOW);

        // Then
        assertThat(first.current().orElseThrow().node()).isEqualTo("pg2");
        assertThat(first.stops()).element(1).isEqualTo(STOPS.get(1));
        assertThat(second.current().orElseThrow().node()).isEqualTo("pg1");
        assertThat(second.state()).isEqualTo(State.RUNNING);
        assertThat(done.state()).isEqualTo(State.DONE);
        assertThat(done.current()).isEmpty();
    }

    @Test
    void shouldOnlyShowItsPlanOnADryRun() {
        // When
        RestartRequest checked =
                RestartRequest.request("1", "ann", null, true, NOW).withPlan(STOPS);

        // Then
        assertThat(checked.state()).isEqualTo(State.CHECKED);
        assertThat(checked.hasEnded()).isTrue();
    }

    @Test
    void shouldRecordWhereItStopped() {
        // When
        RestartRequest stopped =
                asked.withPlan(STOPS)
                        .withStep(Step.RESTARTING, NOW)
                        .ended(State.STOPPED, "pg2 did not come back");

        // Then
        assertThat(stopped.hasEnded()).isTrue();
        assertThat(stopped.stops().getFirst().step()).isEqualTo(Step.RESTARTING);
    }

    @Test
    void shouldSurviveARoundTripThroughEtcd() {
        // Given
        RestartRequest running = asked.withPlan(STOPS).withStep(Step.RESTARTING, NOW);

        // When
        RestartRequest read = Json.read(Json.write(running), RestartRequest.class);

        // Then
        assertThat(read).isEqualTo(running);
    }
}
