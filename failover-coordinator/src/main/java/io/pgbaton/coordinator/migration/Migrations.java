package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.journal.MigrationStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.MigrationRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Runs a cluster's migrations for one term of its decider. Does nothing for a cluster that was
 * never managed by Patroni. Used by the decider's thread.
 */
public final class Migrations implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Migrations.class);

    private static final Duration POLL = Duration.ofSeconds(1);

    /** The time between rounds while no manager would replace a failed primary. */
    private static final Duration URGENT_POLL = Duration.ofMillis(150);

    private final DeciderContext decider;
    private final LeaderGuard leaderGuard;
    private final JournalStore journalStore;
    private final Function<ClusterSpec, RecoveryContext> contexts;
    private final BackgroundTasks tasks = new BackgroundTasks();
    private final PatroniAgents agents;
    private final MigrationAlert alert = new MigrationAlert(System::nanoTime);
    private final Timers timers = new Timers(System::nanoTime);
    private final Queue<MigrationPreflight.Result> checked = new ConcurrentLinkedQueue<>();

    /**
     * @param contexts returns this term's context for a cluster file
     */
    public Migrations(
            DeciderContext decider,
            LeaderGuard leaderGuard,
            JournalStore journalStore,
            Function<ClusterSpec, RecoveryContext> contexts) {
        this.decider = decider;
        this.agents = new PatroniAgents(tasks, decider.programs());
        this.leaderGuard = leaderGuard;
        this.journalStore = journalStore;
        this.contexts = contexts;
    }

    /**
     * Answers a request, and performs the next step of a migration if one is due.
     *
     * @param healthy whether the engine's last round found the primary healthy; a failover by
     *     pgbaton takes precedence over a migration
     * @return whether the engine of this cluster file may run a round now
     */
    public boolean advance(ClusterSpec spec, boolean healthy) {
        if (journalStore.topology().isEmpty()
                || (spec.engine() == ClusterSpec.Engine.STREAMING
                        && journalStore.migration().current().isEmpty())) {
            return true;
        }
        tasks.runInBackground("migration request", POLL, this::checkRequest);
        if (spec.engine() == ClusterSpec.Engine.STREAMING) {
            tasks.runInBackground(
                    "patroni guard",
                    POLL,
                    () -> GuardWatch.check(decider.store(), leaderGuard, contexts.apply(spec)));
        }
        Optional.ofNullable(checked.poll()).ifPresent(this::answer);
        Migration migration = journalStore.migration().current().orElse(null);
        if (migration == null) {
            return true;
        }
        if (migration.finished()) {
            alert.clear(contexts.apply(spec));
        } else if (migration.phase().engine() == spec.engine()
                && (healthy || migration.phase() != Migration.Phase.PGBATON)
                && timers.isDue(this)) {
            runRound(spec, migration);
        }
        // The cached cluster file lags behind the transaction that changes the engine.
        return journalStore
                .migration()
                .current()
                .map(Migration::phase)
                .filter(phase ->
                        phase != Migration.Phase.GUARDED && phase.engine() == spec.engine())
                .isPresent();
    }

    private void checkRequest() {
        decider.store()
                .get(MigrationRequest.key(decider.cluster()))
                .map(Versioned::value)
                .filter(MigrationRequest::waiting)
                .ifPresent(request -> checked.add(new MigrationPreflight(decider, request).run()));
    }

    private void answer(MigrationPreflight.Result result) {
        journalStore.load();
        MigrationStore store = journalStore.migration();
        MigrationRequest request = result.request();
        if (!store.request().equals(Optional.of(request))
                || store.current().map(Migration::phase).orElse(Migration.Phase.PATRONI)
                        != result.basis()) {
            return;
        }
        if (request.dryRun() || !result.report().blockers().isEmpty()) {
            store.answer(request.answered(result.report()));
            return;
        }
        Requester requester = Requester.selfDeclared(request.author(), null);
        OperationRecord record =
                OperationRecord.of(
                        OperationType.MIGRATE,
                        requester,
                        decider.clock().instant(),
                        request.target() == ClusterSpec.Engine.PATRONI
                                ? "migration to Patroni started"
                                : "migration from Patroni started");
        store.accept(
                request.answered(result.report()),
                result.next(),
                new AuditLog(decider.store(), decider.cluster()).changesToAdd(record, requester));
    }

    private void runRound(ClusterSpec spec, Migration before) {
        // Set first, so that a round that throws cannot keep the engine from running.
        timers.postpone(this, POLL);
        journalStore.load();
        RecoveryContext streaming =
                contexts.apply(
                        spec.engine() == ClusterSpec.Engine.STREAMING
                                ? spec
                                : ClusterSpecReader.readStored(before.streamingFile()));
        Set<String> stopping = agents.stopping();
        MigrationState state = null;
        try {
            MigrationRound round = new MigrationRound(decider, streaming, journalStore, agents);
            state = round.observe(spec);
            if (Collections.disjoint(stopping, state.names(MigrationState.Node::up))) {
                round.advance(state);
            }
        } finally {
            alert.update(streaming, journalStore.migration().current().orElse(before), state);
        }
        Migration after = journalStore.migration().current().orElseThrow();
        if (!after.equals(before)) {
            LOG.infof(
                    "migration cluster=%s phase=%s finished=%s status=%s",
                    decider.cluster(), after.phase(), after.finished(), after.status());
        }
        timers.postpone(this, after.phase().failsOver() ? POLL : URGENT_POLL);
    }

    @Override
    public void close() {
        tasks.close();
    }
}
