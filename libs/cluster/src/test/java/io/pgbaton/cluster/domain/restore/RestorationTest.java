package io.pgbaton.cluster.domain.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.restore.Restoration.State;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestorationTest {

    @Test
    void shouldRecordTheResultAndTheDiscardedPeriod() {
        // Given
        RestoreResult result =
                new RestoreResult("b1", 3, at("01:59"), "7", List.of("b2 has expired"));

        // When
        Restoration done =
                order("02:00", 3, 3, null)
                        .withResult(result)
                        .done("pg1 is the primary", at("03:20"));

        // Then
        assertThat(done.answer())
                .isEqualTo(
                        "pg1 is the primary; backup b1, timeline 3, last commit at 2026-12-23T01:59:00Z (b2 has expired)");
        assertThat(done.detours())
                .containsExactly(new DiscardedPeriod(3, at("02:00"), at("03:20")));
        assertThat(Json.read(Json.write(done), Restoration.class)).isEqualTo(done);
        assertThat(order("02:30", 3, 4, done).done("done", at("04:00")).answer()).isEqualTo("done");
    }

    @Test
    void shouldExpectTheRestoredSystemIdentifierUnlessItIsCanceled() {
        // Given
        Identities empty = new Identities("8", Map.of());
        Restoration running = order("02:00", 3, 0, null);

        // When
        Restoration ready = running.withResult(new RestoreResult("b1", 3, null, "7", List.of()));

        // Then
        assertThat(running.applyTo(empty)).isEqualTo(empty);
        assertThat(ready.applyTo(empty).system()).isEqualTo("7");
        assertThat(ready.cancelled("by ann").applyTo(empty)).isEqualTo(empty);
    }

    @Test
    void shouldForgetTheTimelineOfAnotherDatabase() {
        // When
        Restoration planned = order("02:00", 1, 1, null).withPlan("b1", 3, false);

        // Then
        assertThat(planned.backup()).isEqualTo("b1");
        assertThat(planned.timeline()).isEqualTo(3);
        assertThat(planned.done("", at("03:20")).detours()).isEmpty();
        assertThat(order("02:00", 4, 4, null).withPlan("b1", 3, true).replaced()).isEqualTo(4);
    }

    @Test
    void shouldUseTheTimeOfAStoredRequestThatHasNoTarget() {
        assertThat(order("02:00", 3, 3, null).recoveryTarget())
                .isEqualTo(RecoveryTarget.at(at("02:00")));
    }

    @Test
    void shouldDiscardNoHistoryWhenCanceled() {
        assertThat(order("02:00", 3, 3, null).cancelled("by ann").detours()).isEmpty();
    }

    @Test
    void shouldAcceptFurtherPermissionsWhileRunning() {
        // When
        Restoration more = order("02:00", 3, 3, null).withConfirmations(Set.of("pg3"), true);

        // Then
        assertThat(more.gone()).containsExactly("pg3");
        assertThat(more.discard()).isTrue();
        assertThat(more.state()).isEqualTo(State.RUNNING);
    }

    private static Instant at(String time) {
        return Instant.parse("2026-12-23T" + time + ":00Z");
    }

    private static Restoration order(
            String until, int timeline, int replaced, @Nullable Restoration last) {
        return new Restoration(
                "id",
                "ann",
                at("03:00"),
                at(until),
                timeline,
                replaced,
                "pg1",
                Restoration.promiseAbove(Epoch.NONE),
                Set.of(),
                false,
                State.RUNNING,
                null,
                last == null ? List.of() : last.detours(),
                null,
                null,
                null);
    }
}
