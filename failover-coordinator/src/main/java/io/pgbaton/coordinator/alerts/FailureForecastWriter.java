package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.CalmEvidence;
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

    private static final Duration WRITE_INTERVAL = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Function<Topology, ComponentStatus> parts;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    FailureForecastWriter(
            RecoveryContext context,
            JournalStore journalStore,
            Function<Topology, ComponentStatus> parts,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.parts = parts;
        this.timers = new Timers(nanoTime);
    }

    /**
     * Recomputes the outlook while the primary is healthy, unless the last update was very recent,
     * or a healthy standby would count as unreachable because its next probe is still due.
     *
     * @param following the standbys whose failure is evaluated
     * @param successions returns the nodes that could replace the primary, given some evidence
     */
    void refresh(
            Topology topology,
            Evidence evidence,
            Set<String> following,
            Function<Evidence, Forecast.Succession> successions) {
        if (CalmEvidence.awaitsProbe(evidence) || !timers.claimIfDue(this, WRITE_INTERVAL)) {
            return;
        }
        FailureForecast forecast =
                new Forecast(context.spec(), topology, evidence, parts.apply(topology), following)
                        .predict(successions);
        if (!journalStore.notices().forecast().equals(Optional.of(forecast))) {
            journalStore.notices().forecast(forecast);
        }
    }
}
