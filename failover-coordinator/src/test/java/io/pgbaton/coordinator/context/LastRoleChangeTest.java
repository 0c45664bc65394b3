package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests which observations remain valid after a failover or switchover from pg1. All observations
 * are 300 ms old.
 */
class LastRoleChangeTest {

    private static final Duration AGE = Duration.ofMillis(300);

    private final AtomicLong nanos = new AtomicLong();
    private final LastRoleChange lastRoleChange = new LastRoleChange(nanos::get);
    private final Evidence evidence = aged(new DeciderFixture("").healthy().evidence());

    @Test
    void shouldKeepAllObservationsIfThePrimaryDidNotChange() {
        // Then
        assertThat(lastRoleChange.withoutObsolete(evidence)).isEqualTo(evidence);
        assertThat(lastRoleChange.recent()).isFalse();
    }

    @Test
    void shouldDiscardOldPrimaryObservationsFromBeforeTheRoleChange() {
        // Given
        lastRoleChange.recordSeal("pg1", "pg2");

        // When
        pass(AGE.minusNanos(1));
        Evidence known = lastRoleChange.withoutObsolete(evidence);

        // Then
        assertThat(known.of("pg1")).isEmpty();
        assertThat(known.of("pg2")).isEqualTo(evidence.of("pg2"));
        assertThat(lastRoleChange.recent()).isTrue();
    }

    @Test
    void shouldKeepOldPrimaryObservationsFromAfterTheRoleChange() {
        // Given
        lastRoleChange.recordSeal("pg1", "pg2");

        // When
        pass(AGE);

        // Then
        assertThat(lastRoleChange.withoutObsolete(evidence)).isEqualTo(evidence);
        assertThat(lastRoleChange.recent()).isTrue();
    }

    @Test
    void shouldExpireOnceNoFreshObservationCanPredateTheRoleChange() {
        // Given
        lastRoleChange.recordSeal("pg1", "pg2");

        // When
        pass(AgedObservation.MAX_AGE.plusNanos(1));

        // Then
        assertThat(lastRoleChange.withoutObsolete(evidence)).isEqualTo(evidence);
        assertThat(lastRoleChange.recent()).isFalse();
    }

    /** The new primary was down, came back and was sealed before the monitors probed it again. */
    @Test
    void shouldIgnoreFailedProbesOfTheNewPrimaryFromBeforeItsSeal() {
        // Given
        Evidence down = refused("pg2");
        lastRoleChange.recordSeal("pg1", "pg2");

        // When
        pass(AGE.minusNanos(1));

        // Then
        assertThat(lastRoleChange.withoutObsolete(down).of("pg2")).isEmpty();
    }

    /**
     * Every probe since the seal has failed too, but the series of failures began before the seal.
     */
    @Test
    void shouldCountFailedProbesOfTheNewPrimaryFromItsSealOn() {
        // Given
        Evidence down = refused("pg2");
        lastRoleChange.recordSeal("pg1", "pg2");

        // When
        pass(AGE.plus(Duration.ofSeconds(2)));

        // Then
        assertThat(lastRoleChange.withoutObsolete(down).of("pg2").get("a"))
                .extracting(AgedObservation::missedFor)
                .isEqualTo(Duration.ofSeconds(2));
    }

    /** The primary was considered dead, and was then re-adopted. */
    @Test
    void shouldKeepAPrimarysResponsesFromBeforeItsReadoption() {
        // Given
        lastRoleChange.recordSeal("pg1", "pg1");

        // When
        pass(AGE.minusNanos(1));

        // Then
        assertThat(lastRoleChange.withoutObsolete(evidence)).isEqualTo(evidence);
        assertThat(lastRoleChange.withoutObsolete(refused("pg1")).of("pg1")).isEmpty();
        assertThat(lastRoleChange.recent()).isFalse();
    }

    private static Evidence refused(String node) {
        DeciderFixture fixture = new DeciderFixture("").healthy();
        fixture.refuses(node);
        return aged(fixture.evidence());
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private static Evidence aged(Evidence fresh) {
        Map<String, Map<String, AgedObservation>> aged = new HashMap<>();
        fresh.byNode()
                .forEach((node, seen) -> {
                    Map<String, AgedObservation> older = new HashMap<>();
                    seen.forEach((vantage, observation) ->
                            older.put(vantage, new AgedObservation(observation.seen(), AGE)));
                    aged.put(node, older);
                });
        return new Evidence(aged);
    }
}
