package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Stores the outlook in etcd: what would happen if one more component failed. Operators can read it
 * while the cluster is healthy.
 */
final class FailureForecastWriter {

    private static final Duration AGAIN = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final JournalStore book;
    private final Function<Topology, ComponentStatus> parts;
    private final Timers since;

    /**
     * @param nanos a monotonic clock
     */
    FailureForecastWriter(
            RecoveryContext context,
            JournalStore book,
            Function<Topology, ComponentStatus> parts,
            LongSupplier nanos) {
        this.context = context;
        this.book = book;
        this.parts = parts;
        this.since = new Timers(nanos);
    }

    /**
     * Recomputes the outlook while the primary is healthy, unless the last update was very recent.
     *
     * @param following the standbys whose failure is evaluated
     * @param successions returns the nodes that could replace the primary, given some evidence
     */
    void refresh(
            Topology topology,
            Evidence evidence,
            Set<String> following,
            Function<Evidence, Forecast.Succession> successions) {
        if (!since.claimIfDue(this, AGAIN)) {
            return;
        }
        FailureForecast outlook =
                new Forecast(context.spec(), topology, evidence, parts.apply(topology), following)
                        .outlook(successions);
        if (!book.notices().outlook().equals(Optional.of(outlook))) {
            book.notices().outlook(outlook);
        }
    }
}
