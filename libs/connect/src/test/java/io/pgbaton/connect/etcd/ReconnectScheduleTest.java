package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReconnectScheduleTest {

    private static final long SECOND = 1_000_000_000;

    private final ReconnectSchedule schedule = new ReconnectSchedule(0);

    @Test
    void shouldTryAMemberThatIsDownEveryTwoSeconds() {
        assertThat(reconnects(10, 18, false)).containsExactly(12, 14, 16, 18);
    }

    @Test
    void shouldBeginFewHandshakesWithASlowMember() {
        assertThat(reconnects(10, 70, true)).startsWith(12).hasSizeBetween(5, 8);
    }

    @Test
    void shouldNotDelayTheFirstReconnectOfALaterFailure() {
        // Given
        reconnects(10, 70, true);

        // Then
        assertThat(reconnects(71, 74, true)).containsExactly(73);
    }

    @Test
    void shouldEndTheBackoffWhenTheSlowMemberStops() {
        // Given
        reconnects(10, 70, true);

        // Then
        assertThat(schedule.tryReconnect(72 * SECOND, 10 * SECOND, false)).isTrue();
    }

    /** Returns the seconds at which a member that fails throughout this period is reconnected. */
    private List<Integer> reconnects(int from, int to, boolean connected) {
        return IntStream.rangeClosed(from, to)
                .filter(now -> schedule.tryReconnect(now * SECOND, from * SECOND, connected))
                .boxed()
                .toList();
    }
}
