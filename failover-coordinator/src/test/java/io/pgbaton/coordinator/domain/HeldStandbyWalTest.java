package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the comparison of a held standby's WAL with the primary's. The primary's history left
 * timeline 1 at 0/500 and timeline 2 at 0/900, and epoch 3 was a re-adoption.
 */
class HeldStandbyWalTest {

    private static final List<Marker> MARKERS =
            List.of(
                    marker(1, "pg1", "0/100"),
                    marker(2, "pg2", "0/520"),
                    marker(3, "pg2", "0/700"),
                    marker(4, "pg3", "0/920"));
    private static final WalHistory LINE = new WalHistory(MARKERS, history(3), Lsn.parse("0/A00"));

    @ParameterizedTest
    @CsvSource({
        "1, pg1, 1, 0/400, ON_LINE, ON_LINE",
        "1, pg1, 1, 0/500, ON_LINE, ON_LINE",
        "1, pg1, 1, 0/508, DIVERGED, DIVERGED",
        "0,    , 1, 0/110, ON_LINE, UNPROVEN",
        "1, pg1, 2, 0/530, UNPROVEN, UNPROVEN",
        "2, pg2, 2, 0/710, ON_LINE, UNPROVEN",
        "2, pg9, 2, 0/600, DIVERGED, DIVERGED",
        "4, pg3, 3, 0/980, ON_LINE, ON_LINE"
    })
    void I13_shouldProveTheTimelineByTheReplayedMarker(
            int epoch,
            @Nullable String node,
            int timeline,
            String replayed,
            HeldStandbyWal.Replayed neverVotes,
            HeldStandbyWal.Replayed mayVote) {
        // Given
        Marker marker =
                node == null
                        ? Marker.NONE
                        : new Marker(new Epoch(epoch), node, MARKERS.get(epoch - 1).lsn());
        HeldStandbyWal log =
                new HeldStandbyWal(
                        new WalPosition(marker, history(timeline), Lsn.parse(replayed)), null, 0);

        // Then
        assertThat(log.replayedOn(LINE, false)).isEqualTo(neverVotes);
        assertThat(log.replayedOn(LINE, true)).isEqualTo(mayVote);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0/500, 0, BEFORE_FORK",
        "1, 0/578, 0, PAST_FORK",
        "1, 0/578, 1, PAST_FORK",
        "1,      , 0, UNKNOWN",
        "1,      , 1, BEFORE_FORK",
        "2,      , 1, UNKNOWN",
        "3,      , 0, NO_FORK"
    })
    void I13_shouldCompareTheReceivedWalWithTheForkOfItsTimeline(
            int timeline, @Nullable String received, int checked, HeldStandbyWal.End end) {
        // Given
        WalPosition replayed =
                new WalPosition(MARKERS.getFirst(), history(timeline), Lsn.parse("0/400"));
        HeldStandbyWal log =
                new HeldStandbyWal(
                        replayed, received == null ? null : Lsn.parse(received), checked);

        // Then
        assertThat(log.endOn(LINE)).isEqualTo(end);
    }

    @Test
    void shouldAcceptAPromotionFromBeforeTheAdoption() {
        // Given
        WalHistory history =
                new WalHistory(List.of(marker(1, "pg1", "0/700")), history(2), Lsn.parse("0/800"));
        HeldStandbyWal log =
                new HeldStandbyWal(
                        new WalPosition(Marker.NONE, history(2), Lsn.parse("0/600")), null, 0);

        // Then
        assertThat(log.replayedOn(history, false)).isEqualTo(HeldStandbyWal.Replayed.ON_LINE);
    }

    private static TimelineHistory history(int timeline) {
        List<TimelineHistory.Switch> all =
                List.of(
                        new TimelineHistory.Switch(1, Lsn.parse("0/500")),
                        new TimelineHistory.Switch(2, Lsn.parse("0/900")));
        return new TimelineHistory(timeline, all.subList(0, timeline - 1));
    }

    private static Marker marker(int epoch, String node, String lsn) {
        return new Marker(new Epoch(epoch), node, Lsn.parse(lsn));
    }
}
