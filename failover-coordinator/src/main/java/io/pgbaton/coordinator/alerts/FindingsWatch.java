package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Raises alerts when a cluster's state differs from its cluster file, whatever the cause. */
final class FindingsWatch {

    private final RecoveryContext context;
    private final ComponentWatch componentWatch;
    private final LastingFindings lastingFindings;
    private final ObsoleteAlerts obsolete;
    private final JournalStore journalStore;
    private final DeciderContext decider;

    /**
     * @param nanoTime a monotonic clock
     */
    FindingsWatch(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            LongSupplier nanoTime) {
        this.journalStore = journalStore;
        this.decider = decider;
        this.context = context;
        this.componentWatch = new ComponentWatch(decider, context.spec(), nanoTime);
        this.lastingFindings = new LastingFindings(decider.store(), context, nanoTime);
        this.obsolete = new ObsoleteAlerts(decider.store(), context);
    }

    private List<Finding> unreplaced(Topology topology) {
        return journalStore
                .notices()
                .forecast()
                .filter(forecast -> forecast.epoch().equals(topology.epoch()))
                .flatMap(Forecast::noSuccessorFinding)
                .stream()
                .toList();
    }

    /**
     * Returns the state of pgbaton's own components. Call this method only while the primary is
     * healthy.
     */
    ComponentStatus parts(Topology topology) {
        return componentWatch.snapshot(topology, false);
    }

    /**
     * Checks a cluster that has no recovery in progress, unless the last check was very recent.
     *
     * @param following the standbys that stream from the primary
     * @param reportedElsewhere the nodes that need no alert from this check, usually because
     *     another alert covers them
     */
    void check(
            Topology topology,
            Judgement judgement,
            Evidence evidence,
            Set<String> following,
            Set<String> reportedElsewhere) {
        if (lastingFindings.due()) {
            obsolete.clear(topology);
            List<Finding> found =
                    Findings.of(
                            context.spec(),
                            topology,
                            judgement,
                            evidence,
                            componentWatch.snapshot(topology, !judgement.refusing().isEmpty()),
                            following,
                            reportedElsewhere);
            lastingFindings.update(
                    topology.epoch(),
                    found.isEmpty()
                            ? unreplaced(topology)
                            : found.stream().map(this::withRejoin).toList());
        }
    }

    /** Replaces the advice to start a standby if it is down because its data is being repaired. */
    private Finding withRejoin(Finding finding) {
        return Optional.of(finding)
                .filter(_ -> finding.kind() == Finding.Kind.STANDBY_MISSING)
                .flatMap(_ -> decider.rejoinProgress(finding.subject()))
                .map(progress ->
                        new Finding(
                                finding.kind(),
                                finding.subject(),
                                finding.critical(),
                                "%s is rejoining (%s), and starts by itself afterwards; pgbaton status shows the progress"
                                        .formatted(finding.subject(), progress.activity())))
                .orElse(finding);
    }
}
