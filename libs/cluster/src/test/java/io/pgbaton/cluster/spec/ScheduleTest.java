package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @Test
    void shouldUseTheLocalTimeOfItsZone() {
        // Given
        Schedule nightly = new Schedule("0 2 * * *", BERLIN);

        // When
        Instant winter = nightly.nextDueAfter(Instant.parse("2026-01-10T12:00:00Z"));
        Instant summer = nightly.nextDueAfter(Instant.parse("2026-07-10T12:00:00Z"));

        // Then
        assertThat(winter).isEqualTo("2026-01-11T01:00:00Z");
        assertThat(summer).isEqualTo("2026-07-11T00:00:00Z");
    }

    @Test
    void shouldNameTheNewestOfSeveralDueTimes() {
        // Given
        Schedule hourly = new Schedule("0 * * * *", ZoneOffset.UTC);

        // When
        var due =
                hourly.latestDueBetween(
                        Instant.parse("2026-01-10T03:00:00Z"),
                        Instant.parse("2026-01-10T09:20:00Z"));

        // Then
        assertThat(due).contains(Instant.parse("2026-01-10T09:00:00Z"));
    }

    @Test
    void shouldBeDueAtExactlyTheScheduledTime() {
        // Given
        Schedule nightly = new Schedule("0 2 * * *", ZoneOffset.UTC);
        Instant two = Instant.parse("2026-01-10T02:00:00Z");

        // Then
        assertThat(nightly.latestDueBetween(two.minusSeconds(1), two)).contains(two);
        assertThat(nightly.latestDueBetween(two, two.plusSeconds(1))).isEmpty();
        assertThat(nightly.latestDueBetween(two.minusSeconds(9), two.minusSeconds(1))).isEmpty();
    }

    /** In Berlin, 2:30 does not occur on 29 March 2026, and occurs twice on 25 October. */
    @ParameterizedTest
    @ValueSource(strings = {"2026-03-27T12:00:00Z", "2026-10-23T12:00:00Z"})
    void shouldBeDueOnceADayWhenTheClocksAreChanged(Instant start) {
        // Given
        Schedule nightly = new Schedule("30 2 * * *", BERLIN);
        List<Instant> served = new ArrayList<>(List.of(start));

        // When
        for (int minute = 0; minute <= 4 * 24 * 60; minute++) {
            nightly.latestDueBetween(served.getLast(), start.plusSeconds(minute * 60L))
                    .ifPresent(served::add);
        }

        // Then
        assertThat(served).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "at two", "0 2 * *", "0 25 * * *", "61 2 * * *", "0 0 31 2 *", "* *"})
    void shouldRefuseAnInvalidSchedule(String cron) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Schedule(cron, ZoneOffset.UTC));
    }
}
