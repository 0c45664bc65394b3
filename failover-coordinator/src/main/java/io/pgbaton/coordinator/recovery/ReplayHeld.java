package io.pgbaton.coordinator.recovery;

/**
 * Thrown when a standby is not revoked because that would override its replay delay or an
 * operator's pause.
 */
final class ReplayHeld extends NotRevoked {
    private static final long serialVersionUID = 1L;

    ReplayHeld(boolean paused) {
        super(
                paused
                        ? "its replay is paused, and pgbaton does not resume it; to resume it, run select pg_wal_replay_resume()"
                        : "its replay waits for recovery_min_apply_delay");
    }
}
