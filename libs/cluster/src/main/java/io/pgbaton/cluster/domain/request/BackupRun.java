package io.pgbaton.cluster.domain.request;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest scheduled or manually requested backup or restore drill, and its result. An operator
 * writes it in state {@link State#ASKED}; the backup-scheduler makes all other changes.
 *
 * @param author the user who requested the run, or {@link #SCHEDULE} for a scheduled run
 * @param asked when the request was written; for a scheduled run, its due time
 * @param tries the number of attempts started
 * @param began when the last attempt started
 * @param ended when the run ended, or when the last attempt ended if a retry is pending
 * @param answer the current activity, the result, or the reason for the failure
 * @param proof the result of a restore drill
 * @param incremental whether the backup may be incremental
 */
public record BackupRun(
        String id,
        String author,
        Instant asked,
        State state,
        int tries,
        @Nullable Instant began,
        @Nullable Instant ended,
        @Nullable String answer,
        @Nullable DrillResult proof,
        boolean incremental)
        implements OperatorRequest {

    /** The author recorded for scheduled runs. */
    public static final String SCHEDULE = "schedule";

    /** The state of a backup or restore drill. */
    public enum State {
        /** The run is waiting for a backup-scheduler. */
        ASKED,
        RUNNING,
        DONE,
        FAILED,
        /** The run was canceled before it started. */
        CANCELLED
    }

    /**
     * The result of a successful restore drill.
     *
     * @param backup the label of the restored backup
     * @param newest the time of the latest heartbeat in the restored copy; null if it has none
     * @param lost the data loss (RPO) if the cluster had been destroyed when the drill started
     * @param took the recovery time, from the start of the restore until the copy accepted writes
     */
    public record DrillResult(
            String backup, @Nullable Instant newest, Duration lost, Duration took) {}

    /** Creates a request for a restore drill or a full backup. */
    public static BackupRun request(String id, String author, Instant asked) {
        return request(id, author, asked, false);
    }

    /** Creates a request for a restore drill or a backup, which may be incremental. */
    public static BackupRun request(String id, String author, Instant asked, boolean incremental) {
        return new BackupRun(
                id, author, asked, State.ASKED, 0, null, null, null, null, incremental);
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    @Override
    public boolean wasStarted() {
        return tries > 0;
    }

    @Override
    public boolean hasEnded() {
        return state != State.ASKED && state != State.RUNNING;
    }

    /**
     * Returns whether the schedule started this run, so that no user is waiting for it at a
     * terminal.
     */
    public boolean scheduled() {
        return author.equals(SCHEDULE);
    }

    /** Returns a copy of this run at the start of its next attempt. */
    public BackupRun withNextAttempt(Instant at) {
        return new BackupRun(
                id, author, asked, State.RUNNING, tries + 1, at, null, "begins", null, incremental);
    }

    /** Returns a copy of this run with a new description of its current activity. */
    public BackupRun withActivity(String activity) {
        return new BackupRun(
                id, author, asked, state, tries, began, ended, activity, proof, incremental);
    }

    /** Returns a copy of this run that is waiting for a retry after a failed attempt. */
    public BackupRun awaitingRetry(Instant at, String why) {
        return new BackupRun(
                id, author, asked, State.ASKED, tries, began, at, why, null, incremental);
    }

    public BackupRun done(Instant at, String result, @Nullable DrillResult shown) {
        return new BackupRun(
                id, author, asked, State.DONE, tries, began, at, result, shown, incremental);
    }

    /** Returns a copy of this run that has failed permanently and will not be retried. */
    public BackupRun failed(Instant at, String why) {
        return new BackupRun(
                id, author, asked, State.FAILED, tries, began, at, why, null, incremental);
    }

    public BackupRun cancelled(String why) {
        return new BackupRun(
                id, author, asked, State.CANCELLED, tries, began, ended, why, null, incremental);
    }
}
