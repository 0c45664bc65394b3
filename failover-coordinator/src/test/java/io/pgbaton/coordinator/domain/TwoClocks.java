package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.LatestObservations;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An {@link LatestObservations} with helpers to fill it. The monitor's wall clock and the
 * coordinator's monotonic clock are unrelated, and have different origins here.
 */
public final class TwoClocks {

    private static final long START = 1_000_000_000L;
    public static final Instant WALL = Instant.parse("2026-01-02T03:04:05Z");

    public final LatestObservations observations = new LatestObservations();

    /** Adds an observation every 250 ms for long enough that the vantage is trusted. */
    public void settled(String vantage) {
        for (long at = 0; at <= 1500; at += 250) {
            arrives(vantage, "pg1", at, at);
        }
    }

    /**
     * Adds an observation made at millisecond {@code at} of the monitor's clock, which arrives at
     * millisecond {@code arrival} of the coordinator's.
     */
    public boolean arrives(String vantage, String node, long at, long arrival) {
        return observations.add(seen(vantage, node, at), nanos(arrival));
    }

    public boolean fresh(String vantage, String node, long now) {
        return of(observations.at(nanos(now)), vantage, node).fresh();
    }

    public Duration age(String vantage, String node, long now) {
        return of(observations.at(nanos(now)), vantage, node).age();
    }

    /**
     * Returns an assertion of an age that allows it to be up to 3 ms lower, because of the
     * allowance for clock drift.
     */
    public static Consumer<Duration> about(long millis) {
        return age ->
                assertThat(age).isBetween(Duration.ofMillis(millis - 3), Duration.ofMillis(millis));
    }

    public static AgedObservation of(Evidence evidence, String vantage, String node) {
        return Objects.requireNonNull(evidence.of(node).get(vantage));
    }

    public static NodeObserved seen(String vantage, String node, long at) {
        return new NodeObserved(
                "orders",
                vantage,
                node,
                WALL.plusMillis(at),
                ProbeOutcome.REFUSED,
                WALL,
                at,
                2,
                at,
                1.0,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    public static long nanos(long millis) {
        return START + millis * 1_000_000L;
    }
}
