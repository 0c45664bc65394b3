package io.pgbaton.operations.requests;

import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;

/** A service that executes requests, and the texts that describe it in messages. */
enum RequestHandler {
    /**
     * A new decider is elected within seconds, and may then check readiness and wait for a
     * disturbance.
     */
    COORDINATOR(
            30,
            100,
            "pgbaton status",
            "the coordinator is busy, see pgbaton status",
            "no failover-coordinator is managing this cluster, so start one"),
    BACKUP_SCHEDULER(
            20,
            200,
            "pgbaton backup list",
            "the backup-scheduler is busy with another run, or a failover or switchover is in progress",
            "no backup-scheduler is running for this cluster, so start one");

    /** How long the service may take to start a request. */
    final int startSeconds;

    final long pollMillis;

    /** The command that shows the service's current activity. */
    final String statusCommand;

    /** Why a running service may not have started a request. */
    final String busy;

    /** What to do if the service is not running. */
    final String missing;

    RequestHandler(
            int startSeconds, long pollMillis, String statusCommand, String busy, String missing) {
        this.startSeconds = startSeconds;
        this.pollMillis = pollMillis;
        this.statusCommand = statusCommand;
        this.busy = busy;
        this.missing = missing;
    }

    static RequestHandler of(OperationRecord operation) {
        return operation.is(OperationType.BACKUP) || operation.is(OperationType.DRILL)
                ? BACKUP_SCHEDULER
                : COORDINATOR;
    }

    /** Returns the name of an operation in messages. */
    static String noun(OperationRecord operation) {
        return switch (OperationType.labeled(operation.type()).orElseThrow()) {
            case RESTART -> "rolling restart";
            case SITE_TAKE -> "site switchover or failover";
            case UPGRADE_START -> "major upgrade";
            default -> operation.type();
        };
    }

    /** Returns a key that exists while the service is running. */
    Key<Member> key(String cluster) {
        return this == COORDINATOR ? Key.decider(cluster) : BackupKeys.scheduler(cluster);
    }
}
