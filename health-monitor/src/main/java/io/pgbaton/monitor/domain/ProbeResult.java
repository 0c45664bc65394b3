package io.pgbaton.monitor.domain;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The result of one probe of a node. */
public sealed interface ProbeResult {

    /**
     * The result of a probe that was actually attempted, and is therefore evidence about the node.
     */
    sealed interface Evidence extends ProbeResult {
        ProbeOutcome outcome();
    }

    /**
     * The probe was not attempted because of a problem on the monitor's side, so there is no
     * evidence about the node.
     *
     * @param problem the problem and its remedy
     */
    record NotProbed(String problem) implements ProbeResult {}

    /**
     * The node responded with its state.
     *
     * @param latency how long the query took, without the monitor's own stalls
     * @param stalled how long the monitor was stalled while it waited for the answer
     */
    record Answered(NodeState state, Duration latency, Duration stalled) implements Evidence {
        @Override
        public ProbeOutcome outcome() {
            return ProbeOutcome.ANSWERED;
        }
    }

    /**
     * The node answered a ping, and neither its role nor its configuration has changed. Its state
     * was not read, so there is nothing to report.
     *
     * @param latency how long the ping took, without the monitor's own stalls
     */
    record Unchanged(Duration latency) implements ProbeResult {}

    /**
     * The probe was attempted, but the node did not return its state.
     *
     * @param detail the error message, with the SQLSTATE if the server sent one
     */
    record Failed(ProbeOutcome outcome, String detail) implements Evidence {}

    /**
     * Classifies a failure as the verdict requires. A broken connection, even a new one, counts as
     * silent, because it does not prove that the server is down as a refused connection does. An
     * unidentified server also counts as silent, because the real node may be running elsewhere.
     */
    static ProbeResult of(NodeException failure) {
        String detail = detail(failure);
        return switch (failure.kind()) {
            case REFUSED -> new Failed(ProbeOutcome.REFUSED, detail);
            case RESTARTING -> new Failed(ProbeOutcome.RESTARTING, detail);
            case SILENT, BROKEN, UNIDENTIFIED -> new Failed(ProbeOutcome.SILENT, detail);
            case REJECTED, SQL -> new Failed(ProbeOutcome.REJECTED, detail);
            case NOT_DIALLED -> new NotProbed(detail);
        };
    }

    private static String detail(NodeException failure) {
        @Nullable String message = failure.getMessage();
        String text = message == null ? failure.kind().toString() : message;
        String state = failure.sqlState();
        return state == null || text.contains(state) ? text : text + " (" + state + ")";
    }
}
