package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalPositionTest {

    private static final Marker FIRST = marker(1, "pg1", 100);
    private static final Marker SECOND = marker(2, "pg2", 1100);

    @ParameterizedTest
    @CsvSource({
        // A higher marker outweighs timeline and LSN, a higher timeline outweighs the LSN.
        "2,1,100, 1,9,900",
        "2,3,100, 2,2,900",
        "2,2,101, 2,2,100",
        "1,1,1, 0,1,1"
    })
    void shouldOrderByMarkerThenTimelineThenEnd(
            long epoch, int timeline, long end, long lessEpoch, int lessTimeline, long lessEnd) {
        // Given
        WalPosition position = plain(epoch, timeline, end);
        WalPosition less = plain(lessEpoch, lessTimeline, lessEnd);

        // When
        int order = position.compareTo(less);

        // Then
        assertThat(order).isPositive();
        assertThat(less.compareTo(position)).isNegative();
    }

    @Property
    void shouldOrderTotally(@ForAll("positions") List<WalPosition> positions) {
        // Given
        List<WalPosition> sorted = new ArrayList<>(positions);

        // When
        sorted.sort(null);

        // Then
        for (int i = 0; i < sorted.size(); i++) {
            for (int j = i; j < sorted.size(); j++) {
                assertThat(sorted.get(i).compareTo(sorted.get(j))).isLessThanOrEqualTo(0);
                assertThat(Integer.signum(sorted.get(j).compareTo(sorted.get(i))))
                        .isEqualTo(-Integer.signum(sorted.get(i).compareTo(sorted.get(j))));
            }
        }
    }

    @Test
    void shouldDetectAPromotionWithoutALaterMarker() {
        // Given
        WalPosition position = new WalPosition(FIRST, history(2, 1, 1000), lsn(1200));

        // When
        boolean unmarked = position.unmarkedPromotion();

        // Then
        assertThat(unmarked).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "999, true", "1001, false"})
    void shouldAttributeAMarkerAtOrPastTheTimelineSwitchToThatPromotion(
            long markedAt, boolean unmarked) {
        // Given
        WalPosition position =
                new WalPosition(marker(2, "pg2", markedAt), history(2, 1, 1000), lsn(1200));

        // When
        boolean found = position.unmarkedPromotion();

        // Then
        assertThat(found).isEqualTo(unmarked);
    }

    @Test
    void shouldSeeNoPromotionOnTheFirstTimeline() {
        // Given
        WalPosition position = new WalPosition(FIRST, history(1), lsn(1200));

        // When
        boolean unmarked = position.unmarkedPromotion();

        // Then
        assertThat(unmarked).isFalse();
    }

    @Test
    void shouldConsiderOnlyTheLastTimelineSwitch() {
        // Given
        WalPosition position = new WalPosition(SECOND, history(3, 1, 1000, 2, 2000), lsn(2200));

        // When
        boolean unmarked = position.unmarkedPromotion();

        // Then
        assertThat(unmarked).isTrue();
    }

    @Test
    void shouldShareTheHistoryOfTheCandidateThatItFollowed() {
        // Given
        WalPosition follower = new WalPosition(FIRST, history(1), lsn(1000));
        WalPosition candidate = new WalPosition(FIRST, history(2, 1, 1000), lsn(1000));

        // When
        boolean oneLine = follower.isPrefixOf(candidate, lsn(1000));

        // Then
        assertThat(oneLine).isTrue();
    }

    @Test
    void shouldBeDivergedWhenPastTheFork() {
        // Given
        WalPosition follower = new WalPosition(FIRST, history(1), lsn(1001));
        WalPosition candidate = new WalPosition(FIRST, history(2, 1, 1000), lsn(1000));

        // When
        boolean oneLine = follower.isPrefixOf(candidate, lsn(1000));

        // Then
        assertThat(oneLine).isFalse();
    }

    /** Without a timeline switch, as in a re-adoption, the fork LSN is the only limit. */
    @ParameterizedTest
    @CsvSource({"999, true", "1000, true", "1001, false"})
    void shouldBeDivergedWhenPastTheForkLsnOnTheSameTimeline(long end, boolean expected) {
        // Given
        WalPosition follower = new WalPosition(FIRST, history(1), lsn(end));
        WalPosition readopted = new WalPosition(FIRST, history(1), lsn(1000));

        // When
        boolean oneLine = follower.isPrefixOf(readopted, lsn(1000));

        // Then
        assertThat(oneLine).isEqualTo(expected);
    }

    /**
     * The candidate's history switched timelines before the fork LSN, so a check of the fork alone
     * would wrongly accept the standby.
     */
    @Test
    void shouldBeDivergedWhenPastTheSwitchPointOfItsTimeline() {
        // Given
        WalPosition follower = new WalPosition(FIRST, history(1), lsn(900));
        WalPosition candidate = new WalPosition(FIRST, history(2, 1, 800), lsn(1000));

        // When
        boolean oneLine = follower.isPrefixOf(candidate, lsn(1000));

        // Then
        assertThat(oneLine).isFalse();
    }

    /** V11: two nodes can each create a timeline with the same number. */
    @ParameterizedTest
    @CsvSource({"2, pg3, 1100", "2, pg2, 1101", "3, pg2, 1100"})
    void shouldNotShareHistoryWithTheSameTimelineUnderAnotherMarker(
            long epoch, String node, long markedAt) {
        // Given
        WalPosition follower =
                new WalPosition(marker(epoch, node, markedAt), history(2, 1, 1000), lsn(1200));
        WalPosition candidate = new WalPosition(SECOND, history(2, 1, 1000), lsn(1200));

        // When
        boolean oneLine = follower.isPrefixOf(candidate, lsn(1200));

        // Then
        assertThat(oneLine).isFalse();
    }

    /**
     * V11: the timeline numbers and the marker are the same, but no marker follows this promotion.
     */
    @Test
    void shouldNotShareHistoryAcrossAnUnmarkedPromotion() {
        // Given
        WalPosition stray = new WalPosition(FIRST, history(2, 1, 1000), lsn(1000));
        WalPosition candidate = new WalPosition(FIRST, history(2, 1, 1000), lsn(1000));

        // When
        boolean oneLine = stray.isPrefixOf(candidate, lsn(1000));

        // Then
        assertThat(oneLine).isFalse();
    }

    @Test
    void shouldNotShareHistoryWithATimelineThatIsNotAnAncestor() {
        // Given
        WalPosition follower = new WalPosition(SECOND, history(3, 1, 1000, 2, 1050), lsn(1200));
        WalPosition candidate = new WalPosition(SECOND, history(4, 1, 1000), lsn(1500));

        // When
        boolean oneLine = follower.isPrefixOf(candidate, lsn(1500));

        // Then
        assertThat(oneLine).isFalse();
    }

    @Provide
    Arbitrary<List<WalPosition>> positions() {
        return Combinators.combine(
                        Arbitraries.longs().between(0, 3),
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.longs())
                .as(WalPositionTest::plain)
                .list()
                .ofMaxSize(6);
    }

    private static WalPosition plain(long epoch, int timeline, long end) {
        return new WalPosition(
                marker(epoch, "pg1", 0), new TimelineHistory(timeline, List.of()), lsn(end));
    }

    private static Marker marker(long epoch, String node, long at) {
        return new Marker(new Epoch(epoch), node, lsn(at));
    }

    /** Builds a timeline history from pairs of a timeline and the LSN at which it ended. */
    private static TimelineHistory history(int timeline, long... switches) {
        List<TimelineHistory.Switch> all = new ArrayList<>();
        for (int i = 0; i < switches.length; i += 2) {
            all.add(new TimelineHistory.Switch((int) switches[i], lsn(switches[i + 1])));
        }
        return new TimelineHistory(timeline, all);
    }

    private static Lsn lsn(long bytes) {
        return new Lsn(bytes);
    }
}
