package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RoutineLoginsTest {

    private long seconds;
    private final RoutineLogins logins =
            new RoutineLogins(() -> Duration.ofSeconds(seconds).toNanos());

    @Test
    void shouldResumeWithinAMinuteOfTheLatestLostLease() {
        assertThat(logins.areSuspended()).isFalse();

        logins.suspend();
        seconds += 29;
        logins.suspend();
        seconds += 29;
        assertThat(logins.areSuspended()).isTrue();

        seconds += 31;
        assertThat(logins.areSuspended()).isFalse();
    }
}
