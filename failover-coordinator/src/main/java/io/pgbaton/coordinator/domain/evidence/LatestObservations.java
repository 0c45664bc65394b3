package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.events.NodeObserved;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps the latest observation of each node from each vantage, and computes its age although the
 * hosts' clocks differ.
 *
 * <p>An observation's age is the time since its arrival, by the monotonic clock, plus its delay in
 * transit. Such a delay occurs when a feed catches up after an outage or lags constantly. To
 * measure it, the arrival time is compared with the observation's own timestamp: the delay is the
 * amount by which that difference exceeds the vantage's <em>base</em>.
 *
 * <p>A direct poll of the monitor establishes the base ({@link #exchanged}), because the monitor
 * read its clock after the request was sent. Without a poll, the base is the fastest arrival so
 * far, and the vantage counts only once that base has been stable for a second: a vantage that is
 * new, or whose arrivals keep getting faster, may be delivering a backlog. An arrival never
 * increases the base. The base grows only by the allowed clock {@link #DRIFT_DIVISOR}, so a feed
 * that lags constantly stays late. A vantage whose clock was set back appears late, and cannot help
 * to declare the primary failed, until the next poll.
 *
 * <p>Not thread-safe.
 */
public final class LatestObservations {

    private static final long WINDOW_NANOS = Duration.ofSeconds(30).toNanos();

    /** The assumed limit of clock drift: one part in this many, or 200 ppm. */
    private static final long DRIFT_DIVISOR = 5000;

    private final Map<String, Map<String, Entry>> byNode = new HashMap<>();
    private final Map<String, Transit> transits = new HashMap<>();
    private final Set<String> exchanged = new HashSet<>();

    /**
     * If an observation arrives this much faster than the settled base, the earlier ones were
     * delayed.
     */
    private static final long LEAP_NANOS = Duration.ofMillis(500).toNanos();

    private static final Duration UNKNOWN = AgedObservation.MAX_AGE.plusNanos(1);

    private record Entry(NodeObserved seen, long arrivedNanos, long skew) {}

    /**
     * The minimum transit time of one vantage's observations. Every skew is a reading of the local
     * monotonic clock minus a reading of the vantage's wall clock.
     *
     * @param base the smallest skew that an arrival can have, as far as is known
     * @param baseAt when {@code base} was determined
     * @param windowStart when the current window for updating {@code settledOn} began
     * @param settledOn the base when it last settled, or when the current window began
     * @param settledAt the time from which the base is trusted
     */
    private record Transit(
            long base, long baseAt, long windowStart, long settledOn, long settledAt) {

        static Transit first(long skew, long now) {
            return new Transit(skew, now, now, skew, now + AgedObservation.MAX_AGE.toNanos());
        }

        /**
         * Returns a base that is trusted immediately, because the vantage's clock was read by a
         * direct poll.
         */
        static Transit proven(long skew, long now) {
            return new Transit(skew, now, now, skew, now);
        }

        Transit arrived(long skew, long now) {
            long best = Math.min(drifted(now), skew);
            boolean turned = now - windowStart > WINDOW_NANOS;
            boolean leapt = best < settledOn - LEAP_NANOS;
            return new Transit(
                    best,
                    now,
                    turned ? now : windowStart,
                    turned || leapt ? best : settledOn,
                    leapt ? now + AgedObservation.MAX_AGE.toNanos() : settledAt);
        }

        private long drifted(long now) {
            return base + (now - baseAt) / DRIFT_DIVISOR;
        }

        /**
         * Returns the transit delay of an arrival with this skew, as far as it is known at the
         * given time.
         */
        Duration transitDelay(long skew, long now) {
            Duration late = Duration.ofNanos(Math.max(0, skew - base));
            return now - settledAt < 0 ? late.plus(UNKNOWN) : late;
        }
    }

    /**
     * Adds an observation.
     *
     * @param nanos the monotonic clock at the observation's arrival
     * @return whether the observation was accepted; false if a newer one from that vantage is known
     */
    public boolean add(NodeObserved seen, long nanos) {
        long skew = nanos - epochNanos(seen.at());
        transits.compute(
                seen.vantage(),
                (v, t) -> t == null ? Transit.first(skew, nanos) : t.arrived(skew, nanos));
        Map<String, Entry> vantages = byNode.computeIfAbsent(seen.node(), n -> new HashMap<>());
        Entry known = vantages.get(seen.vantage());
        if (known != null && seen.at().isBefore(known.seen().at()) && !expired(known, nanos)) {
            return false;
        }
        vantages.put(seen.vantage(), new Entry(seen, nanos, skew));
        return true;
    }

    /**
     * Records a monitor's clock as read by a direct poll. From now on, the ages of that vantage's
     * observations are computed from this reading, however they arrive.
     *
     * @param clock the monitor's wall clock at some time between the request and the response
     * @param askedNanos the monotonic clock before the request; ages are overestimated by at most
     *     the round-trip time, and never underestimated
     * @param nanos the monotonic clock now
     */
    public void exchanged(String vantage, Instant clock, long askedNanos, long nanos) {
        transits.put(vantage, Transit.proven(askedNanos - epochNanos(clock), nanos));
        exchanged.add(vantage);
    }

    /** Returns whether this vantage's clock has ever been read by a direct poll. */
    public boolean exchanged(String vantage) {
        return exchanged.contains(vantage);
    }

    /**
     * Returns the latest observations with their ages at the given reading of the monotonic clock.
     */
    public Evidence at(long nanos) {
        Map<String, Map<String, AgedObservation>> all = new TreeMap<>();
        byNode.forEach((node, vantages) -> {
            Map<String, AgedObservation> seen = new TreeMap<>();
            vantages.forEach((vantage, e) ->
                    seen.put(vantage, new AgedObservation(e.seen(), age(e, nanos))));
            all.put(node, seen);
        });
        return new Evidence(all);
    }

    private Duration age(Entry e, long nanos) {
        return Objects.requireNonNull(transits.get(e.seen().vantage()))
                .transitDelay(e.skew(), nanos)
                .plusNanos(nanos - e.arrivedNanos());
    }

    private static boolean expired(Entry known, long nanos) {
        return nanos - known.arrivedNanos() > AgedObservation.MAX_AGE.toNanos();
    }

    private static long epochNanos(Instant at) {
        return at.getEpochSecond() * 1_000_000_000L + at.getNano();
    }
}
