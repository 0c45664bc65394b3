package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the fork of a candidate that was chosen on timeline 3, with complete WAL records up to LSN
 * 990 and a torn record up to 1000.
 */
class ForkTest {

    private final Fork fork = new Fork(3, new Lsn(1000), new Lsn(990));

    @ParameterizedTest
    @CsvSource({
        "3, 989, false",
        "3, 990, true",
        "3, 1000, true",
        "3, 1200, true",
        "2, 1000, false",
        "4, 1000, false"
    })
    void shouldBeReachedByWalThatHasEveryCompleteRecord(int timeline, long end, boolean reached) {
        // Given
        WalPosition position =
                new WalPosition(
                        new Marker(new Epoch(1), "pg1", new Lsn(1)),
                        new TimelineHistory(timeline, List.of()),
                        new Lsn(end));

        // When
        boolean now = fork.isReachedBy(position);

        // Then
        assertThat(now).isEqualTo(reached);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 989, false, 989",
        "3, 990, true, 990",
        "3, 1000, true, 990",
        "3, 1200, true, 990",
        "2, 1000, false, 990"
    })
    void shouldMatchATimelineSwitchAtItsLastCompleteRecordOrLater(
            int from, long at, boolean left, long shared) {
        // Given
        TimelineHistory history =
                new TimelineHistory(5, List.of(new TimelineHistory.Switch(from, new Lsn(at))));

        // When
        boolean now = fork.isBranchedFromBy(history);

        // Then
        assertThat(now).isEqualTo(left);
        assertThat(fork.lastCommonLsn(history)).isEqualTo(new Lsn(shared));
    }

    /** Older versions did not record the end of the last complete WAL record in the journal. */
    @ParameterizedTest
    @CsvSource({"900, 900", "1200, 1000"})
    void shouldCountWalUpToItsEndAsSharedInAnOlderVersionsJournal(long at, long shared) {
        // Given
        Fork older = new Fork(3, new Lsn(1000), null);
        TimelineHistory history =
                new TimelineHistory(4, List.of(new TimelineHistory.Switch(3, new Lsn(at))));

        // When
        Lsn end = older.lastCommonLsn(history);

        // Then
        assertThat(end).isEqualTo(new Lsn(shared));
        assertThat(older.isBranchedFromBy(history)).isTrue();
    }
}
