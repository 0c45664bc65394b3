package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Optional;

/**
 * One vantage's latest observation of one node, with its current age.
 *
 * @param age the time since the probe ended, by this coordinator's monotonic clock, including the
 *     time in transit
 * @param validity the maximum age
 */
public record AgedObservation(NodeObserved seen, Duration age, Duration validity) {

    /**
     * The maximum age of an observation. An older one proves neither that a node is alive nor that
     * it is dead.
     */
    public static final Duration MAX_AGE = Duration.ofSeconds(1);

    /** An answer that takes longer than this is slow. Equals the monitors' default timeout. */
    public static final Duration SLOW_LATENCY = Duration.ofMillis(400);

    private static final Duration MAX_HINT_AGE = Duration.ofSeconds(10);

    public AgedObservation(NodeObserved seen, Duration age) {
        this(seen, age, MAX_AGE);
    }

    public boolean fresh() {
        return age.compareTo(validity) <= 0;
    }

    /** Returns whether the node answered the probe and reported its state. */
    public boolean answered() {
        return seen.outcome() == ProbeOutcome.ANSWERED && seen.state() != null;
    }

    /** Returns whether the node answered the probe, but needed longer than the given time. */
    public boolean answeredAfter(Duration time) {
        return answered() && seen.latencyMillis() > time.toMillis();
    }

    /**
     * Returns whether the node's server is running: it answered the probe, or rejected it with an
     * error.
     */
    public boolean alive() {
        return seen.outcome() == ProbeOutcome.ANSWERED || seen.outcome() == ProbeOutcome.REJECTED;
    }

    /**
     * Returns whether the node has been reporting that it is starting up or shutting down for less
     * than the grace period.
     */
    public boolean restarting(Duration grace) {
        return seen.outcome() == ProbeOutcome.RESTARTING
                && Duration.ofMillis(seen.outcomeAgeMillis()).compareTo(grace) < 0;
    }

    /**
     * Adjusts this observation for a node that was known to be serving {@code ago} before now. A
     * failure that was observed before then is discarded, and a continuing failure counts only from
     * then.
     */
    Optional<AgedObservation> servedSince(Duration ago) {
        if (alive()) {
            return Optional.of(this);
        }
        Duration after = ago.minus(age);
        return after.isNegative()
                ? Optional.empty()
                : Optional.of(
                        new AgedObservation(seen.withinLast(after.toMillis()), age, validity));
    }

    /**
     * Returns whether a recent probe or heartbeat has failed. The observation need not be fresh, so
     * this is no evidence for a verdict.
     */
    public boolean hintsAtFailure() {
        NodeObserved.Heartbeat heartbeat = seen.heartbeat();
        return age.compareTo(MAX_HINT_AGE) <= 0
                && (!alive()
                        || (heartbeat != null
                                && heartbeat.outcome() == HeartbeatOutcome.UNANSWERED));
    }

    /** Returns whether the probe was refused or got no response. */
    public boolean missed() {
        return seen.outcome() == ProbeOutcome.REFUSED || seen.outcome() == ProbeOutcome.SILENT;
    }

    /**
     * Returns how long all probes have been refused or unanswered, or zero if the latest one was
     * neither.
     */
    public Duration missedFor() {
        Long missing = seen.missingMillis();
        return missed() && missing != null ? Duration.ofMillis(missing) : Duration.ZERO;
    }
}
