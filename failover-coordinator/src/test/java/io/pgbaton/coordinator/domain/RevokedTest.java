package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevokedTest {

    private static final Marker MARKER = new Marker(new Epoch(1), "pg1", new Lsn(100));

    /** The promoted node switched timelines at 2000, where its last complete record ends. */
    @ParameterizedTest
    @CsvSource({
        "2000, 2000, true",
        "8192, 2000, true",
        "8192, 2048, false",
        "1048576, 2000, false"
    })
    void shouldFollowWithATornRecordUnlessItEndsASegment(
            long received, long replayed, boolean follows) {
        // Given
        TimelineHistory one = new TimelineHistory(1, List.of());
        TimelineHistory two =
                new TimelineHistory(2, List.of(new TimelineHistory.Switch(1, new Lsn(2000))));
        WalHistory history = new WalHistory(List.of(MARKER), two, new Lsn(2000));
        Revoked standby =
                new Revoked(
                        "pg3",
                        new WalPosition(MARKER, one, new Lsn(received)),
                        new Lsn(replayed),
                        null,
                        "7",
                        170_000,
                        false,
                        List.of());

        // When
        boolean held = history.containsPrefix(standby.comparablePosition());

        // Then
        assertThat(held).isEqualTo(follows);
    }

    @ParameterizedTest
    @CsvSource({"100, 10, false", "101, 10, true", "99, 11, true", "99, 9, false"})
    void shouldHaveAHigherLimitIfAnyOneIsHigher(int connections, int senders, boolean higher) {
        assertThat(withLimits(connections, senders).hasHigherLimitThan(withLimits(100, 10)))
                .isEqualTo(higher);
    }

    private static Revoked withLimits(Integer... limits) {
        WalPosition position =
                new WalPosition(MARKER, new TimelineHistory(1, List.of()), new Lsn(2000));
        return new Revoked(
                "pg3", position, position.end(), null, "7", 170_000, false, List.of(limits));
    }
}
