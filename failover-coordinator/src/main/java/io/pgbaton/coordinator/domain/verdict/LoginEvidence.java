package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evidence on whether the primary accepts new connections: the results of the vantages' test
 * logins. A vantage counts only if its probe over an existing connection is answered at the same
 * time; otherwise the primary is unreachable or restarting. Broken storage can make that probe fail
 * too, so a rejected probe is enough in that case.
 *
 * @param failing how long the logins of a majority of the configured vantages have failed;
 *     otherwise zero
 * @param shut how long the logins of a majority have got no response, or an error that the server
 *     is shutting down; unlike a rejected login, these failures would not recur on another server
 * @param why the error of one of the failed logins
 * @param storage the error if the logins of a majority fail in a way that broken storage would
 *     explain; otherwise null
 * @param lines one line of text for each vantage whose logins fail
 */
record LoginEvidence(
        Duration failing,
        Duration shut,
        String why,
        @Nullable StorageError storage,
        List<String> lines) {

    static LoginEvidence of(ClusterSpec.Failover failover, Map<String, AgedObservation> primary) {
        List<Duration> failing = new ArrayList<>();
        List<Duration> shut = new ArrayList<>();
        List<StorageError> storage = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        String why = "";
        for (String vantage : failover.vantages()) {
            AgedObservation observation = primary.get(vantage);
            NodeObserved.Logins logins =
                    observation == null || !observation.fresh() || !observation.alive()
                            ? null
                            : observation.seen().logins();
            if (logins == null || logins.outcome() == ProbeOutcome.ANSWERED) {
                continue;
            }
            Duration lasted = Duration.ofMillis(logins.ageMillis());
            Optional<StorageError> error = StorageError.of(logins.detail(), lasted);
            if (error.isEmpty() && !Objects.requireNonNull(observation).answered()) {
                continue;
            }
            error.ifPresent(storage::add);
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
        storage.sort(Comparator.comparing(StorageError::lasted).reversed());
        return new LoginEvidence(
                lastingAt(failing, majority),
                lastingAt(shut, majority),
                why,
                storage.size() < majority ? null : storage.get(majority - 1),
                lines);
    }

    private static Duration lastingAt(List<Duration> runs, int majority) {
        runs.sort(Comparator.reverseOrder());
        return runs.size() < majority ? Duration.ZERO : runs.get(majority - 1);
    }
}
