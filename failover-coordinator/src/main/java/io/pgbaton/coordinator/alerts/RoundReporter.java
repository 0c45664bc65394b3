package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.alerts.AlertClock;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Publishes the results of each decider round, whatever action follows: the verdict, the suspicion
 * that pauses the pools, the problems that an operator should fix, and the outlook for the next
 * failure.
 */
public final class RoundReporter implements AutoCloseable {

    private final VerdictPublisher publisher;
    private final VerdictRecorder recorder;
    private final SuspicionWriter suspicion;
    private final FindingsWatch findings;
    private final FailureForecastWriter forecastWriter;

    /**
     * @param nanoTime a monotonic clock
     */
    public RoundReporter(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            Lease lease,
            LongSupplier nanoTime) {
        this.publisher = new VerdictPublisher(context);
        this.recorder = new VerdictRecorder(context, journalStore, nanoTime);
        this.suspicion = new SuspicionWriter(context, journalStore.copyForOtherThread(), lease);
        this.findings = new FindingsWatch(decider, context, journalStore, AlertClock.of(nanoTime));
        this.forecastWriter =
                new FailureForecastWriter(context, journalStore, findings::parts, nanoTime);
    }

    /** Publishes and stores a verdict on the primary, and updates the suspicion. */
    public void publishVerdict(Topology topology, Judgement judgement) {
        publisher.publishIfChanged(topology, judgement);
        suspicion.update(topology, judgement);
        recorder.update(topology, judgement);
    }

    /**
     * Raises alerts for differences between the cluster's state and the cluster file.
     *
     * @param following the standbys that stream from the primary
     * @param reportedElsewhere the nodes that need no alert from this check, usually because
     *     another alert covers them
     */
    public void alertOnFindings(
            Topology topology,
            Judgement judgement,
            Evidence evidence,
            Set<String> following,
            Set<String> reportedElsewhere) {
        findings.check(topology, judgement, evidence, following, reportedElsewhere);
    }

    /**
     * Updates the outlook for the next failure. Call this method only while the primary is healthy.
     *
     * @param following the standbys whose failure is evaluated
     * @param successions returns the nodes that could replace the primary, given some evidence
     */
    public void updateOutlook(
            Topology topology,
            Evidence evidence,
            Set<String> following,
            Function<Evidence, Forecast.Succession> successions) {
        forecastWriter.refresh(topology, evidence, following, successions);
    }

    /** Clears the suspicion of the primary after an epoch has been sealed. */
    public void clearSuspicion() {
        suspicion.clear();
    }

    @Override
    public void close() {
        suspicion.close();
    }
}
