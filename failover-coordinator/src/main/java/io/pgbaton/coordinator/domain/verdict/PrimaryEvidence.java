package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.events.NodeObserved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The configured vantages, grouped by what they report about the primary. A missing or stale
 * vantage is in no group, and so never counts toward a majority.
 *
 * @param alive the vantages whose probe the server answered or rejected with an error
 * @param failing the vantages whose probes were refused or got no response, for any length of time
 * @param provenDead the vantages that were refused twice, {@code refusedGap} apart, or that have
 *     seen the server restarting for longer than the grace period
 * @param provenMissing the vantages in {@code provenDead}, and those whose probes were all refused
 *     or unanswered, in any mix, for {@code silence}
 * @param restarting the vantages that get SQLSTATE 57P03 within the grace period
 * @param refusing for each vantage whose connections are refused, the time of the first refusal in
 *     the series
 */
record PrimaryEvidence(
        SortedSet<String> alive,
        SortedSet<String> failing,
        SortedSet<String> provenDead,
        SortedSet<String> provenMissing,
        SortedSet<String> restarting,
        SortedMap<String, Instant> refusing,
        List<String> lines) {

    static PrimaryEvidence of(
            ClusterSpec.Failover failover, Map<String, AgedObservation> observations) {
        PrimaryEvidence all =
                new PrimaryEvidence(
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeMap<>(),
                        new ArrayList<>());
        for (String vantage : failover.vantages()) {
            AgedObservation observation = observations.get(vantage);
            if (observation == null || !observation.fresh()) {
                all.lines.add(vantage + ": no fresh observation");
                continue;
            }
            all.count(vantage, observation, failover);
        }
        return all;
    }

    private void count(String vantage, AgedObservation observation, ClusterSpec.Failover failover) {
        NodeObserved seen = observation.seen();
        Duration lasted = Duration.ofMillis(seen.outcomeAgeMillis());
        switch (seen.outcome()) {
            case ANSWERED, REJECTED -> alive.add(vantage);
            case REFUSED -> {
                failing.add(vantage);
                refusing.put(vantage, seen.outcomeSince());
                if (seen.outcomeCount() >= 2 && lasted.compareTo(failover.refusedGap()) >= 0) {
                    provenDead.add(vantage);
                    provenMissing.add(vantage);
                }
            }
            case RESTARTING -> {
                if (lasted.compareTo(failover.restartGrace()) >= 0) {
                    failing.add(vantage);
                    provenDead.add(vantage);
                    provenMissing.add(vantage);
                } else {
                    restarting.add(vantage);
                }
            }
            case SILENT -> failing.add(vantage);
        }
        if (observation.missed() && observation.missedFor().compareTo(failover.silence()) >= 0) {
            provenMissing.add(vantage);
        }
        lines.add(
                vantage
                        + ": "
                        + seen.outcome().name().toLowerCase(Locale.ROOT)
                        + ", "
                        + seen.outcomeCount()
                        + " probe(s) in "
                        + seen.outcomeAgeMillis()
                        + " ms"
                        + (observation.missedFor().compareTo(lasted) > 0
                                ? ", unreachable for " + observation.missedFor().toMillis() + " ms"
                                : ""));
    }
}
