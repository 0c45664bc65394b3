package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SealingTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    /** A switchover and an abandoned failover have just happened, and do not count. */
    @ParameterizedTest
    @CsvSource({
        "'', 20, 30, 0",
        "'', 1, 16, 0",
        "'', 1, 14, 15",
        "'blockAfter: 5m', 20, 30, 5",
        "'blockAfter: 0s', 1, 2, 0"
    })
    void shouldHoldAfterTheThirdFailoverUnlessBlockAfterIsSet(
            String setting, int lastMinutesAgo, int firstMinutesAgo, int holdMinutes) {
        // Given
        ClusterSpec spec =
                ClusterFiles.orders("pg%d", "10.0.0.%d", "  failover: { " + setting + " }\n");
        List<EpochRecord> epochs =
                List.of(
                        record(EpochRecord.Outcome.SEALED, Journal.Kind.FAILOVER, firstMinutesAgo),
                        record(EpochRecord.Outcome.SEALED, Journal.Kind.FAILOVER, lastMinutesAgo),
                        record(EpochRecord.Outcome.SEALED, Journal.Kind.SWITCHOVER, 0),
                        record(EpochRecord.Outcome.ABANDONED, Journal.Kind.FAILOVER, 0));

        // When
        Hold hold = Sealing.hold(spec.failover(), journal(Journal.Kind.FAILOVER, 0), epochs, NOON);

        // Then
        assertThat(hold == null ? NOON : hold.until())
                .isEqualTo(NOON.plus(Duration.ofMinutes(holdMinutes)));
        assertThat(hold == null).isEqualTo(holdMinutes == 0);
        assertThat(Sealing.hold(spec.failover(), journal(Journal.Kind.SWITCHOVER, 0), epochs, NOON))
                .isNull();
    }

    private static EpochRecord record(
            EpochRecord.Outcome outcome, Journal.Kind kind, int minutesAgo) {
        return new EpochRecord(Epoch.FIRST, outcome, null, journal(kind, minutesAgo), List.of());
    }

    private static Journal journal(Journal.Kind kind, int minutesAgo) {
        return Journal.begin(
                Epoch.FIRST, 1, kind, "pg1", "why", NOON.minus(Duration.ofMinutes(minutesAgo)));
    }
}
