package io.pgbaton.coordinator.recovery;

import java.time.Duration;
import java.util.List;

/**
 * The timeouts of a recovery and of the decider's lease (I1). They are checked against each other
 * at startup.
 *
 * @param ttl the duration of the decider's lease, in whole seconds
 * @param margin how much of the lease must remain when a step ends
 * @param step the timeout of one statement
 * @param drain how long a revoked standby may take to replay the WAL that it received
 * @param promote how long to wait for a promotion to become visible
 * @param acknowledge how long one attempt waits for a marker to be acknowledged
 * @param switchover how long a planned switchover may take until its candidate is chosen; after
 *     that it is rolled back
 * @param settle how long to wait for the remaining standbys once enough are revoked; may be zero
 */
public record Timing(
        Duration ttl,
        Duration margin,
        Duration step,
        Duration drain,
        Duration promote,
        Duration acknowledge,
        Duration switchover,
        Duration settle) {

    /**
     * The default time that a revocation waits for the remaining standbys once enough are revoked.
     */
    private static final Duration DEFAULT_SETTLE_TIME = Duration.ofMillis(40);

    /** Twice the number of round trips that the steps within a switchover's deadline need. */
    private static final int SWITCHOVER_ROUND_TRIPS = 60;

    /** The approximate number of round trips of a login with TLS and SCRAM, which is one step. */
    private static final int STEP_ROUND_TRIPS = 8;

    /** The default timeouts, as specified in docs/design/failover.md. */
    public static final Timing DEFAULT =
            new Timing(
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(1),
                    Duration.ofMillis(800),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(2));

    /** Creates timeouts with the default value for {@code settle}. */
    public Timing(
            Duration ttl,
            Duration margin,
            Duration step,
            Duration drain,
            Duration promote,
            Duration acknowledge,
            Duration switchover) {
        this(ttl, margin, step, drain, promote, acknowledge, switchover, DEFAULT_SETTLE_TIME);
    }

    public Timing {
        if (settle.isNegative()) {
            throw new IllegalArgumentException("the settle time must not be negative: " + settle);
        }
        for (Duration bound : List.of(ttl, margin, step, drain, promote, acknowledge, switchover)) {
            if (!bound.isPositive()) {
                throw new IllegalArgumentException("a timeout must be positive: " + bound);
            }
        }
        Duration renewal = ttl.dividedBy(6);
        if (step.plus(margin).plus(renewal).compareTo(ttl) >= 0) {
            throw new IllegalArgumentException(
                    "step ("
                            + step
                            + ") + margin ("
                            + margin
                            + ") + renewal ("
                            + renewal
                            + ") must be shorter than the lease's ttl ("
                            + ttl
                            + "), or no step could ever start");
        }
    }

    /**
     * Returns the timeouts of a planned switchover between nodes that answer with this latency. No
     * timeout becomes shorter. The deadline at most triples, because clients wait for it, and a
     * step still fits into the lease after one missed renewal (I1).
     */
    public Timing forLatency(Duration latency) {
        Duration longestStep = ttl.minus(margin).minus(ttl.dividedBy(3));
        return new Timing(
                ttl,
                margin,
                raise(step, latency.multipliedBy(STEP_ROUND_TRIPS), longestStep),
                drain,
                promote,
                acknowledge,
                raise(
                        switchover,
                        latency.multipliedBy(SWITCHOVER_ROUND_TRIPS),
                        switchover.multipliedBy(3)),
                settle);
    }

    private static Duration raise(Duration configured, Duration needed, Duration most) {
        return Duration.ofNanos(
                Math.max(configured.toNanos(), Math.min(needed.toNanos(), most.toNanos())));
    }
}
