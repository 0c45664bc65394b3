package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which standbys may follow a promoted candidate (I13). pg2 was chosen with complete records
 * up to 1000, was killed in mid-promotion once, and switched timelines at 1050. It has flushed up
 * to 2000.
 */
class LineageTest {

    private static final Marker FIRST = new Marker(new Epoch(1), "pg1", new Lsn(100));
    private static final Marker SECOND = new Marker(new Epoch(2), "pg2", new Lsn(1100));
    private static final TimelineHistory ONE = new TimelineHistory(1, List.of());
    private static final TimelineHistory TWO =
            new TimelineHistory(2, List.of(new TimelineHistory.Switch(1, new Lsn(1050))));
    private static final WalHistory SHARED =
            new WalHistory(List.of(FIRST, SECOND), TWO, new Lsn(1000));
    private static final WalHistory OWN =
            new WalHistory(List.of(FIRST, SECOND), TWO, new Lsn(2000));

    private final Lineage lineage = new Lineage(SHARED, OWN);

    /** Past the fork, pg2's WAL on the old timeline may have been written by pg2 itself [T10]. */
    @ParameterizedTest
    @CsvSource({"1000, true", "1001, false", "1050, false"})
    void shouldContainAStandbyOnTheOldTimelineOnlyUpToTheFork(long end, boolean holds) {
        // Given
        WalPosition position = new WalPosition(FIRST, ONE, new Lsn(end));

        // When
        boolean held = lineage.contains(position);

        // Then
        assertThat(held).isEqualTo(holds);
        assertThat(lineage.covers(position)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1500, true, true", "2000, true, true", "2001, false, false"})
    void shouldContainAFollowerUpToWhatTheCandidateHasFlushed(
            long end, boolean holds, boolean covers) {
        // Given
        WalPosition position = new WalPosition(SECOND, TWO, new Lsn(end));

        // When
        boolean held = lineage.contains(position);

        // Then
        assertThat(held).isEqualTo(holds);
        assertThat(lineage.covers(position)).isEqualTo(covers);
    }

    /**
     * Between the timeline switch and the marker, the WAL does not show which node was promoted
     * [V11].
     */
    @Test
    void shouldNotContainATimelineSwitchWithoutAMarker() {
        // Given
        WalPosition position = new WalPosition(FIRST, TWO, new Lsn(1080));

        // When
        boolean held = lineage.contains(position);

        // Then
        assertThat(held).isFalse();
        assertThat(lineage.covers(position)).isTrue();
    }

    /**
     * Immediately after the promotion no standby can have followed yet, so only the history up to
     * the fork is known.
     */
    @Test
    void shouldNotJudgeAFollowersWalByTheForkAlone() {
        // Given
        WalPosition position = new WalPosition(SECOND, TWO, new Lsn(1500));

        // When
        Lineage fork = Lineage.of(SHARED);

        // Then
        assertThat(fork.contains(position)).isFalse();
        assertThat(fork.covers(position)).isFalse();
    }
}
