package io.pgbaton.coordinator.domain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplayRatesTest {

    private static final long MB = 1 << 20;

    private final ReplayRates rates = new ReplayRates();
    private long second;

    @Test
    void shouldEstimateTheRemainingTimeFromTheRecentRate() {
        // When
        observe(100, 10);
        observe(100, 12);
        observe(100, 14);

        // Then
        assertThat(backlog()).isEqualTo(new ReplayBacklog(86 * MB, Duration.ofSeconds(43)));
        assertThat(backlog().describe()).isEqualTo("86 MB of WAL, which takes about 43 s");
    }

    @Test
    void shouldNotCountAStandbyThatKeepsUpWithAFastPrimary() {
        // When: the standby is always 50 MB behind, which it replays within a second
        for (int written = 100; written < 1000; written += 100) {
            observe(written, written - 50);
        }

        // Then
        assertThat(rates.backlogs(nanos())).isEmpty();
    }

    @Test
    void shouldReportAnUnknownTimeOnceReplayHasStalled() {
        // Given
        observe(100, 10);
        observe(100, 20);

        // When
        for (int i = 0; i < 3; i++) {
            observe(100, 20);
        }

        // Then
        assertThat(backlog()).isEqualTo(new ReplayBacklog(80 * MB, null));
        assertThat(backlog().describe()).contains("unknown");
    }

    @Test
    void shouldForgetAStandbyThatHasCaughtUpOrStoppedResponding() {
        // Given
        observe(100, 10);
        observe(100, 20);

        // Then
        assertThat(rates.backlogs(nanos() + Duration.ofSeconds(11).toNanos())).isEmpty();
        observe(100, 100);
        assertThat(rates.backlogs(nanos())).isEmpty();
    }

    private void observe(long receivedMb, long replayedMb) {
        second++;
        rates.add(
                "pg2",
                new NodeState(
                        true,
                        1,
                        null,
                        new Lsn(receivedMb * MB).toString(),
                        new Lsn(replayedMb * MB).toString(),
                        false,
                        false,
                        "",
                        null,
                        "7",
                        170011,
                        List.of(),
                        null,
                        List.of(),
                        Map.of(),
                        null,
                        null,
                        null,
                        null,
                        null),
                nanos());
    }

    private ReplayBacklog backlog() {
        return rates.backlogs(nanos()).getOrDefault("pg2", new ReplayBacklog(0, null));
    }

    private long nanos() {
        return Duration.ofSeconds(second).toNanos();
    }
}
