package io.pgbaton.coordinator.adapter;

import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.events.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Decides whether an observation from Kafka counts as evidence
 * (docs/design/decisions/0150-observations-in-kafka-are-signed.md). Thread-safe.
 */
public final class ObservationAuthenticator {

    private static final Logger LOG = Logger.getLogger(ObservationAuthenticator.class);

    /** Limits the replay of an observation whose original this process has not read. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(3);

    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final Function<String, List<String>> publicKeys;
    private final InstantSource clock;
    private final Map<Subject, Instant> newest = new HashMap<>();
    private Instant loggedAt = Instant.EPOCH;

    private record Subject(Class<?> type, String cluster, String name, String vantage) {}

    /**
     * @param publicKeys returns the keys of the monitors that are registered for a vantage
     */
    public ObservationAuthenticator(
            Function<String, List<String>> publicKeys, InstantSource clock) {
        this.publicKeys = publicKeys;
        this.clock = clock;
    }

    /**
     * Returns whether an observation is recent, was signed by a running monitor of its vantage, and
     * has not been accepted before.
     *
     * @param at when the observation was made, by the monitor's wall clock
     */
    public synchronized boolean accept(
            Event observation, String vantage, Instant at, EventRecord.Signer signer) {
        Subject subject =
                new Subject(
                        observation.getClass(),
                        observation.cluster(),
                        observation.subject(),
                        vantage);
        if (!isNearNow(at, MAX_CLOCK_DIFFERENCE)) {
            return reject(
                    vantage, "it is old, or the clocks of the monitor and the coordinator differ");
        }
        Instant last = newest.get(subject);
        if (last != null && !at.isAfter(last)) {
            return false;
        }
        if (publicKeys.apply(vantage).stream().noneMatch(signer::has)) {
            return reject(vantage, "no running health-monitor of that vantage has signed it");
        }
        newest.put(subject, at);
        return true;
    }

    private boolean isNearNow(Instant time, Duration limit) {
        Instant now = clock.instant();
        return time.isAfter(now.minus(limit)) && time.isBefore(now.plus(limit));
    }

    private boolean reject(String vantage, String reason) {
        if (!isNearNow(loggedAt, LOG_INTERVAL)) {
            loggedAt = clock.instant();
            LOG.warnf("ignoring an observation from Kafka vantage=%s reason=%s", vantage, reason);
        }
        return false;
    }
}
