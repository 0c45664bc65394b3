package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import java.time.Duration;
import java.util.Optional;

/**
 * Allows a primary to archive WAL. The setting {@code pgbaton.archive} names the epoch and timeline
 * for which {@code pgbaton-archive} may run
 * (docs/design/decisions/0083-only-a-sealed-epoch-archives.md).
 *
 * <p>This class takes the control sessions' advisory lock only if it is free, and terminates no
 * other session. A failover or switchover that starts terminates this session (I11), never the
 * reverse.
 *
 * @param session a session on the primary
 * @param step the timeout of each statement
 */
public record ArchivePermit(Session session, Duration step) {

    private static final String SETTING = "pgbaton.archive";

    private static final String TRY_LOCK =
            "select pg_try_advisory_lock(" + ControlSession.LOCK_KEY + ")";

    /**
     * Returns the value of {@code pgbaton.archive} that permits archiving for an epoch and
     * timeline.
     */
    public static String of(Epoch epoch, int timeline) {
        return epoch + " " + timeline;
    }

    /** Returns whether the primary's configuration files already contain the given permit. */
    public boolean isWritten(String permit) throws NodeException {
        return permit.equals(session.query(FileSettings.query(SETTING), step).single());
    }

    /**
     * Tries to take the node's advisory lock, which is then held until the session ends.
     *
     * @return the node's promise, or empty if another session holds the lock
     */
    public Optional<Promise> tryLock() throws NodeException {
        return session.query(TRY_LOCK, step).isTrue() ? Optional.of(promise()) : Optional.empty();
    }

    /** Returns the node's current promise. */
    public Promise promise() throws NodeException {
        return Promise.parse(session.query(FileSettings.query(Promise.SETTING), step).single());
    }

    /** Writes the permit to the primary's configuration. The session must hold the lock. */
    public void write(String permit) throws NodeException {
        AlterSystem.run(
                sql -> session.query(sql, step),
                SETTING,
                "alter system set " + SETTING + " = " + Sql.literal(permit));
        // Wake the archiver, which has failed without the permit and would sleep for up to a
        // minute.
        session.query("select pg_switch_wal()", step);
    }
}
