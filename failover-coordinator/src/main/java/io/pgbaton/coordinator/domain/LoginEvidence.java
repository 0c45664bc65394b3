package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Evidence on whether the primary accepts new connections: the results of the vantages' test
 * logins. A vantage counts only if its probe over an existing connection is answered at the same
 * time; otherwise the primary is unreachable or restarting.
 *
 * @param failing how long the logins of a majority of the configured vantages have failed;
 *     otherwise zero
 * @param shut how long the logins of a majority have got no response, or an error that the server
 *     is shutting down; unlike a rejected login, these failures would not recur on another server
 * @param why the error of one of the failed logins
 * @param lines one line of text for each vantage whose logins fail
 */
record LoginEvidence(Duration failing, Duration shut, String why, List<String> lines) {

    static LoginEvidence of(ClusterSpec.Failover failover, Map<String, AgedObservation> primary) {
        List<Duration> failing = new ArrayList<>();
        List<Duration> shut = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        String why = "";
        for (String vantage : failover.vantages()) {
            AgedObservation sighting = primary.get(vantage);
            NodeObserved.Logins logins =
                    sighting == null || !sighting.fresh() || !sighting.answered()
                            ? null
                            : sighting.seen().logins();
            if (logins == null || logins.outcome() == ProbeOutcome.ANSWERED) {
                continue;
            }
            Duration lasted = Duration.ofMillis(logins.ageMillis());
            failing.add(lasted);
            if (logins.outcome() != ProbeOutcome.REJECTED) {
                shut.add(lasted);
            }
            why = String.valueOf(logins.detail());
            lines.add(
                    "%s: new logins %s for %d ms: %s"
                            .formatted(
                                    vantage,
                                    logins.outcome().name().toLowerCase(Locale.ROOT),
                                    logins.ageMillis(),
                                    why));
        }
        int majority = failover.majority();
        return new LoginEvidence(
                lastingAt(failing, majority), lastingAt(shut, majority), why, lines);
    }

    private static Duration lastingAt(List<Duration> runs, int majority) {
        runs.sort(Comparator.reverseOrder());
        return runs.size() < majority ? Duration.ZERO : runs.get(majority - 1);
    }
}
