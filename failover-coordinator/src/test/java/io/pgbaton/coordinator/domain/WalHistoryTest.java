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
 * Tests whether a standby's WAL is part of the primary's WAL history (I13). pg1 wrote up to 1000
 * and pg2 up to 2000. pg3 was promoted at 2000, and has no marker yet.
 */
class WalHistoryTest {

    private static final Marker FIRST = new Marker(new Epoch(1), "pg1", new Lsn(100));
    private static final Marker SECOND = new Marker(new Epoch(2), "pg2", new Lsn(1010));
    private static final TimelineHistory ONE = new TimelineHistory(1, List.of());
    private static final TimelineHistory TWO =
            new TimelineHistory(2, List.of(new TimelineHistory.Switch(1, new Lsn(1000))));
    private static final TimelineHistory THREE =
            new TimelineHistory(
                    3,
                    List.of(
                            new TimelineHistory.Switch(1, new Lsn(1000)),
                            new TimelineHistory.Switch(2, new Lsn(2000))));

    private final WalHistory history = new WalHistory(List.of(FIRST, SECOND), THREE, new Lsn(2000));

    @ParameterizedTest
    @CsvSource({"2000, true", "1500, true", "2001, false"})
    void shouldContainAStandbyThatFollowedUpToTheFork(long end, boolean holds) {
        // Given
        WalPosition position = new WalPosition(SECOND, TWO, new Lsn(end));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isEqualTo(holds);
    }

    /** The standby was down during the second epoch, so its WAL is a prefix of the history. */
    @ParameterizedTest
    @CsvSource({"900, true", "1000, true", "1001, false"})
    void shouldContainAStandbyThatStoppedBeforeAnEarlierFork(long end, boolean holds) {
        // Given
        WalPosition position = new WalPosition(FIRST, ONE, new Lsn(end));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isEqualTo(holds);
    }

    @Test
    void shouldContainAStandbyThatHasNoMarkerYet() {
        // Given
        WalPosition position =
                new WalPosition(new Marker(Epoch.NONE, "", Lsn.ZERO), ONE, new Lsn(100));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isTrue();
    }

    /**
     * V11: the timeline number and the length are the same, but the WAL comes from a different
     * promotion.
     */
    @ParameterizedTest
    @CsvSource({"2, pg4, 1010", "2, pg2, 1011", "3, pg2, 1010"})
    void shouldNotContainTheSameTimelineUnderAnotherMarker(long epoch, String node, long markedAt) {
        // Given
        WalPosition position =
                new WalPosition(
                        new Marker(new Epoch(epoch), node, new Lsn(markedAt)), TWO, new Lsn(1500));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isFalse();
    }

    @Test
    void shouldNotContainAPromotionThatNoMarkerFollows() {
        // Given
        WalPosition position = new WalPosition(FIRST, TWO, new Lsn(1005));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isFalse();
    }

    /**
     * The WAL ends after the second epoch's timeline switch, and before the row of that epoch's
     * marker.
     */
    @ParameterizedTest
    @CsvSource({"1001", "1010", "1011"})
    void shouldNotContainWalThatEndsBeforeTheMarkerOfItsPromotion(long end) {
        // Given
        WalPosition position = new WalPosition(FIRST, TWO, new Lsn(end));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isFalse();
    }

    /**
     * A re-adoption has a marker but no timeline switch: pg1 was re-adopted, and wrote its marker
     * at 500.
     */
    @ParameterizedTest
    @CsvSource({"1, pg1, 100, 500, true", "1, pg1, 100, 501, false", "2, pg1, 500, 501, true"})
    void shouldContainWalAtAReadoptionsMarkerOnlyWithItsRow(
            long epoch, String node, long markedAt, long end, boolean holds) {
        // Given
        WalHistory readopted =
                new WalHistory(
                        List.of(FIRST, new Marker(new Epoch(2), "pg1", new Lsn(500))),
                        ONE,
                        new Lsn(900));
        Marker marker = new Marker(new Epoch(epoch), node, new Lsn(markedAt));

        // When
        boolean held = readopted.containsPrefix(new WalPosition(marker, ONE, new Lsn(end)));

        // Then
        assertThat(held).isEqualTo(holds);
    }

    /**
     * The WAL extends well past the second epoch's marker position, but does not contain that
     * marker.
     */
    @Test
    void shouldNotContainWalThatLacksARequiredMarker() {
        // Given
        WalPosition position = new WalPosition(FIRST, TWO, new Lsn(1500));

        // When
        boolean held = history.containsPrefix(position);

        // Then
        assertThat(held).isFalse();
    }

    @Test
    void shouldNotChangeWhenItsSourceListChanges() {
        // Given
        List<Marker> markers = new java.util.ArrayList<>(List.of(FIRST, SECOND));
        WalHistory made = new WalHistory(markers, THREE, new Lsn(2000));

        // When
        markers.clear();

        // Then
        assertThat(made).isEqualTo(history);
    }
}
