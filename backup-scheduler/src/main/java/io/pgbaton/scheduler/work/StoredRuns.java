package io.pgbaton.scheduler.work;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.scheduler.domain.RunPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reads and writes one cluster's backup and drill runs in etcd. Writes succeed only while this
 * scheduler is the leader for the cluster.
 */
final class StoredRuns {

    private final Store store;
    private final String cluster;
    private final LeaderGuard leaderGuard;

    /**
     * Thrown when another scheduler has become the leader, or another process has just written the
     * same key.
     */
    static final class WriteConflict extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WriteConflict(String path) {
            super(path + " was changed concurrently", null, false, false);
        }
    }

    StoredRuns(Store store, String cluster, LeaderGuard leaderGuard) {
        this.store = store;
        this.cluster = cluster;
        this.leaderGuard = leaderGuard;
    }

    /**
     * Reads the stored state for one kind of run and returns its plan.
     *
     * @param source etcd, or a cache of it
     * @param bare whether the repository location is new and has no full backup
     */
    RunPlan plan(Store source, RunKind kind, Backup backup, boolean bare) {
        return RunPlan.of(
                kind,
                backup,
                source.get(BackupKeys.lastHandledDueTime(cluster, kind))
                        .map(served -> served.value().due())
                        .orElse(null),
                source.get(BackupKeys.run(cluster, kind)).map(Versioned::value).orElse(null),
                bare);
    }

    boolean hasSuccessfulBackup() {
        return store.get(BackupKeys.succeeded(cluster, RunKind.BACKUP)).isPresent();
    }

    /** Stores the time from which the schedule applies. */
    void storeScheduleStart(RunKind kind, Instant from) {
        commit(
                List.of(
                        replaced(
                                BackupKeys.lastHandledDueTime(cluster, kind),
                                new BackupKeys.Served(from))));
    }

    /** Creates the run for a scheduled time and marks that time as handled, in one transaction. */
    BackupRun createScheduledRun(RunKind kind, Instant at, boolean incremental) {
        // The result of a requested run would be lost when the new run replaces it.
        store.get(BackupKeys.run(cluster, kind))
                .ifPresent(last -> new AuditLog(store, cluster).storeResult(last.value().id()));
        BackupRun run =
                BackupRun.request(
                        UUID.randomUUID().toString(), BackupRun.SCHEDULE, at, incremental);
        List<Change<?>> changes = new ArrayList<>();
        changes.add(
                replaced(BackupKeys.lastHandledDueTime(cluster, kind), new BackupKeys.Served(at)));
        changes.add(replaced(BackupKeys.run(cluster, kind), run));
        commit(changes);
        return run;
    }

    BackupRun write(RunKind kind, BackupRun run) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(replaced(BackupKeys.run(cluster, kind), run));
        if (run.state() == BackupRun.State.DONE) {
            changes.add(replaced(BackupKeys.succeeded(cluster, kind), run));
        }
        commit(changes);
        return run;
    }

    private <T> Change<T> replaced(Key<T> key, T value) {
        return Change.put(key, store.get(key), value);
    }

    private void commit(List<Change<?>> changes) {
        if (store.commit(leaderGuard, changes).isEmpty()) {
            throw new WriteConflict(changes.getFirst().key().path());
        }
    }
}
