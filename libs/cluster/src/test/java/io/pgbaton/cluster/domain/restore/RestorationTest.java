package io.pgbaton.cluster.domain.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.restore.Restoration.State;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestorationTest {

    /**
     * An operator who restored to too early a time must be able to recover to a time in the
     * discarded period.
     */
    @Test
    void shouldFindATargetTimeOnTheTimelineThatWasCurrentThen() {
        // Given: a restore to 2:00 that completes at 3:20, and a restore to 2:30 that completes at
        // 4:00
        Restoration first = order("02:00", 3, 3, null).done("", at("03:20"));
        int then = Restoration.timelineAt(first, at("02:30"), 4);
        Restoration second = order("02:30", then, 4, first).done("", at("04:00"));

        // Then
        assertThat(then).isEqualTo(3);
        assertThat(Restoration.timelineAt(second, at("01:00"), 5)).isEqualTo(5);
        assertThat(Restoration.timelineAt(second, at("02:45"), 5)).isEqualTo(3);
        assertThat(Restoration.timelineAt(second, at("03:40"), 5)).isEqualTo(4);
        assertThat(Restoration.timelineAt(second, at("04:10"), 5)).isEqualTo(5);
        assertThat(Restoration.timelineAt(second, null, 5)).isEqualTo(5);
        assertThat(Restoration.timelineAt(null, at("02:45"), 5)).isEqualTo(5);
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
                last == null ? List.of() : last.detours());
    }
}
