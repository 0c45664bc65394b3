package io.pgbaton.monitor.domain;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.HeartbeatOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The result of one heartbeat.
 *
 * @param outcome the result, classified as the verdict requires
 * @param issued whether the heartbeat was sent; false if no connection could be opened
 * @param label {@code committed}, or the SQLSTATE or kind of the failure
 * @param detail the error message, or null if the heartbeat was committed
 */
public record HeartbeatResult(
        HeartbeatOutcome outcome, boolean issued, String label, @Nullable String detail) {

    /** The result of a heartbeat whose commit was acknowledged. */
    public static final HeartbeatResult COMMITTED =
            new HeartbeatResult(HeartbeatOutcome.COMMITTED, true, "committed", null);

    private static final String READ_ONLY = "25006";
    private static final String DISK_FULL = "53100";
    private static final String CANNOT_CONNECT_NOW = "57P03";

    /**
     * Returns whether the server rejected the connection because it is starting up or shutting
     * down.
     */
    boolean cannotConnectNow() {
        return label.equals(CANNOT_CONNECT_NOW);
    }

    /** Classifies a failed heartbeat as read-only, disk full, unanswered, or any other failure. */
    public static HeartbeatResult of(NodeException failure, boolean issued) {
        String state = failure.sqlState();
        HeartbeatOutcome outcome = HeartbeatOutcome.FAILED;
        if (READ_ONLY.equals(state)) {
            outcome = HeartbeatOutcome.READ_ONLY;
        } else if (DISK_FULL.equals(state)) {
            outcome = HeartbeatOutcome.DISK_FULL;
        } else if (failure.kind() == NodeException.Kind.SILENT) {
            outcome = HeartbeatOutcome.UNANSWERED;
        }
        String label = state == null ? failure.kind().name() : state;
        return new HeartbeatResult(
                outcome,
                issued,
                label,
                "heartbeat failed (" + label + "): " + failure.getMessage());
    }
}
