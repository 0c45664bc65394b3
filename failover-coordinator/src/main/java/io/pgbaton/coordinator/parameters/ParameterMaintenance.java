package io.pgbaton.coordinator.parameters;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Runs a {@link ParameterSync} at intervals outside the decider's thread, and publishes its report.
 * The interval grows while neither the cluster nor the report changes. A cluster that declares no
 * parameters costs no connection.
 */
public final class ParameterMaintenance {

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(45);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final BackgroundTasks tasks;
    private final AtomicReference<Optional<ParameterReport>> finished =
            new AtomicReference<>(Optional.empty());

    private final Supplier<Optional<ClusterView>> views;
    private final Backoff pauses = new Backoff(MIN_INTERVAL, MAX_INTERVAL);
    private final Timers timers = new Timers(System::nanoTime);
    private volatile Pass last = new Pass(-1, Optional.empty());

    /** The result of a pass, with the revision of the cluster's state when it began. */
    private record Pass(long revision, Optional<ParameterReport> report) {}

    public ParameterMaintenance(
            RecoveryContext context,
            JournalStore journalStore,
            BackgroundTasks tasks,
            Supplier<Optional<ClusterView>> views) {
        this.views = views;
        this.context = context;
        this.journalStore = journalStore;
        this.tasks = tasks;
    }

    /**
     * Publishes the last pass, and starts the next one if it is due. Call this on the decider's
     * thread while no journal is open.
     */
    public void maintain(Promise promise) {
        finished.getAndSet(Optional.empty()).ifPresent(this::publish);
        if (context.spec().parameters().isEmpty()
                && journalStore.notices().parameters().isEmpty()) {
            return;
        }
        long revision = views.get().map(ClusterView::revision).orElse(0L);
        if (revision == last.revision() && !timers.isDue(this)) {
            return;
        }
        boolean onHold =
                journalStore
                        .requests()
                        .holdInForce(context.clock().instant())
                        .filter(hold -> hold.kind() == Hold.Kind.OPERATOR)
                        .isPresent();
        // A pass for an earlier cluster file stops at its next statement.
        NodeAccess access = context.access(promise).whileWanted(tasks::shouldContinue);
        tasks.runInBackground(
                "parameters",
                MIN_INTERVAL,
                () -> record(new Pass(revision, new ParameterSync(access, onHold).run())));
    }

    private void record(Pass pass) {
        if (!pass.equals(last) || pass.report().isEmpty()) {
            pauses.reset();
        }
        timers.postpone(this, pauses.next());
        last = pass;
        finished.set(pass.report());
    }

    private void publish(ParameterReport report) {
        Optional<ParameterReport> wanted =
                Optional.of(report)
                        .filter(r ->
                                !r.declared().isEmpty()
                                        || !r.nodes().stream()
                                                .allMatch(ParameterReport.Node::matches));
        Alert alert = Alert.ofCluster(context, AlertKind.PARAMETER_DRIFT);
        List<String> drift = report.driftLines();
        if (drift.isEmpty()) {
            alert.clear();
        } else {
            alert.raise(Severity.WARNING, String.join("; ", drift));
        }
        if (!wanted.equals(journalStore.notices().parameters())) {
            journalStore.notices().parameters(wanted.orElse(null));
        }
    }
}
