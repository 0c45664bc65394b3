package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuietPeriodTest {

    private static final Instant NOW = Instant.EPOCH;

    private final QuietPeriod period = new QuietPeriod();

    @Test
    void shouldLastForHalfAMinuteWhileNothingChanges() {
        period.begin(Optional.of(1), NOW);

        assertThat(period.lasts(Optional.of(1), NOW.plusSeconds(29))).isTrue();
        assertThat(period.lasts(Optional.of(1), NOW.plusSeconds(30))).isFalse();
    }

    @Test
    void shouldEndForGoodWithAChange() {
        period.begin(Optional.of(1), NOW);

        assertThat(period.lasts(Optional.of(2), NOW)).isFalse();
        assertThat(period.lasts(Optional.of(1), NOW)).isFalse();
    }

    @Test
    void shouldNotLastWhileAWatchIsInterrupted() {
        period.begin(Optional.empty(), NOW);

        assertThat(period.lasts(Optional.empty(), NOW)).isFalse();
    }
}
