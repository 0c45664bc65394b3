package io.pgbaton.measure;

import io.pgbaton.connect.node.NodeException;
import java.util.regex.Pattern;

/**
 * One attempt by a writer to commit a row.
 *
 * @param number the row's number, unique among this writer's attempts
 * @param endedNanos when the attempt ended, on the monotonic clock
 * @param timeline the timeline on which the commit was acknowledged; 0 if it was not
 * @param error the error that the client received; empty if the commit was acknowledged
 */
record Attempt(int number, long endedNanos, Outcome outcome, int timeline, String error) {

    /**
     * Matches the SQLSTATEs that leave a commit's outcome unknown: connection errors, which pools
     * also send, terminated sessions, "statement completion unknown", and internal errors, which
     * pgpool-II uses for its own errors (PostgreSQL manual, "Error Codes").
     */
    private static final Pattern UNKNOWN_OUTCOME_STATES =
            Pattern.compile("(08|57P|58|XX|F0).*|40003");

    enum Outcome {
        ACKNOWLEDGED,
        /** The statement failed, and was not committed. */
        FAILED,
        /** The statement failed, but may have been committed anyway. */
        UNKNOWN,
        /** The writer could not connect, so no statement was sent. */
        NO_LOGIN;

        /** Classifies the failure of a statement that was sent to the server. */
        static Outcome of(NodeException failure) {
            String state = failure.sqlState();
            return failure.kind() == NodeException.Kind.SQL
                            && state != null
                            && !UNKNOWN_OUTCOME_STATES.matcher(state).matches()
                    ? FAILED
                    : UNKNOWN;
        }
    }

    boolean acknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }
}
