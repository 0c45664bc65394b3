package io.pgbaton.operations.requests;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;

/** Requests backups and restore drills from a cluster's backup-scheduler. */
record BackupRuns(RequestClient client) {

    /**
     * Requests a run without waiting for it.
     *
     * @param incremental whether the backup may contain only the changes since the last one
     * @throws RequestFailedException if no backups are declared, the backup tool takes only full
     *     backups, or another run is in progress
     */
    OperationRecord submit(RunKind kind, boolean incremental, Requester requester) {
        Backup backup = declared();
        if (kind == RunKind.BACKUP) {
            SiteRequests.requireActiveSite(client.store(), client.cluster(), "a backup");
        }
        if (incremental && backup.engine() != Backup.Engine.PGBACKREST) {
            throw RequestFailedException.invalid(
                    "pgbaton takes only full backups with WAL-G; omit --incremental, or use pgBackRest");
        }
        return client.submit(
                client.record(
                        kind == RunKind.BACKUP ? OperationType.BACKUP : OperationType.DRILL,
                        requester,
                        "incremental",
                        incremental),
                requester,
                BackupKeys.run(client.cluster(), kind),
                BackupRun.request(requester.id(), requester.author(), client.now(), incremental),
                known -> !known.hasEnded(),
                known ->
                        "it is in progress since %s%s; wait for it to finish: pgbaton backup list"
                                .formatted(
                                        known.asked(),
                                        known.answer() == null ? "" : " (" + known.answer() + ")"));
    }

    private Backup declared() {
        try {
            return DeclaredBackup.of(client.store(), client.cluster()).backup();
        } catch (BackupException e) {
            throw RequestFailedException.invalid(String.valueOf(e.getMessage()));
        }
    }
}
