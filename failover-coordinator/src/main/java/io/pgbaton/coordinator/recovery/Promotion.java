package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import java.util.OptionalInt;

/**
 * Recovery step 7: checks the preconditions and promotes the candidate in one statement, then polls
 * until the timeline switch is visible.
 *
 * <p>Uses {@code pg_promote(false)}, because the waiting form polls only every 100 ms. A node
 * counts as <em>promoted</em> when it is out of recovery and on a timeline above the fork's. A node
 * that is killed between the removal of {@code standby.signal} and the timeline switch restarts
 * writable on the old timeline [T10], and is not a valid primary.
 */
final class Promotion {

    static final String STATE_QUERY =
            """
            select pg_is_in_recovery() as standby,
                   case when not pg_is_in_recovery()
                        then pg_walfile_name(pg_current_wal_insert_lsn()) end as segment
            """;

    private final NodeAccess access;

    Promotion(NodeAccess access) {
        this.access = access;
    }

    /** A node's state with respect to promotion. */
    sealed interface State {
        /** The node is still a standby. */
        record InRecovery() implements State {}

        /** The node is out of recovery, on this timeline. */
        record Writable(int timeline) implements State {}
    }

    State readState(ControlSession control) throws NodeException {
        return parseState(control.execute(STATE_QUERY));
    }

    /** Returns the node's state from its result for {@link #STATE_QUERY}. */
    static State parseState(Rows seen) {
        String segment = seen.get(0, "segment");
        return segment == null
                ? new State.InRecovery()
                : new State.Writable(Integer.parseInt(segment.substring(0, 8), 16));
    }

    /**
     * Calls {@code pg_promote()}, provided that the node still has this session's promise, has no
     * {@code primary_conninfo}, and is in recovery. Throws otherwise.
     */
    void promoteIfStillRevoked(ControlSession control) throws NodeException {
        String sent =
                control.execute(
                                "select case when "
                                        + FileSettings.expression(Promise.SETTING)
                                        + " = "
                                        + Sql.literal(control.ownPromise().toString())
                                        + " and coalesce("
                                        + FileSettings.expression("primary_conninfo")
                                        + ", '') = '' and pg_is_in_recovery()"
                                        + " then pg_promote(false) end")
                        .single();
        if (sent == null) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    control.address()
                            + " was not promoted, because its promise, primary_conninfo or recovery state changed after it was revoked");
        }
    }

    /**
     * Waits for the timeline switch, and returns the node's new timeline. Returns empty if the node
     * responds, but has not switched within one step's time.
     */
    OptionalInt awaitSwitch(ControlSession control, Fork fork) throws NodeException {
        int[] timeline = new int[1];
        boolean switched =
                Poll.within(access.timing().promote())
                        .until(() -> {
                            if (readState(control) instanceof State.Writable(int now)) {
                                timeline[0] = now;
                            }
                            return timeline[0] > fork.timeline();
                        });
        return switched ? OptionalInt.of(timeline[0]) : OptionalInt.empty();
    }

    /**
     * Returns whether a failure is the error with which replay cannot be paused during a promotion.
     */
    static boolean isOngoing(NodeException failure) {
        return "55000".equals(failure.sqlState());
    }
}
