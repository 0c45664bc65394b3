package io.pgbaton.monitor.domain;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import org.jspecify.annotations.Nullable;

/** How one probe of a node ended. */
public sealed interface ProbeResult {

    /** The node was asked, and what came of it is evidence. */
    sealed interface Evidence extends ProbeResult {
        ProbeOutcome outcome();
    }

    /**
     * The node was not asked, for a fault on our side: no evidence of anything.
     *
     * @param trouble what is wrong, and what to do
     */
    record NotAsked(String trouble) implements ProbeResult {}

    /** The node said how it is. */
    record Answered(NodeState state) implements Evidence {
        @Override
        public ProbeOutcome outcome() {
            return ProbeOutcome.ANSWERED;
        }
    }

    /**
     * The node did not.
     *
     * @param detail the error's text, with its SQLSTATE where the server sent one
     */
    record Failed(ProbeOutcome outcome, String detail) implements Evidence {}

    /**
     * Tells a failure apart as the verdict needs it. A connection that broke, fresh ones included,
     * said nothing at all: that is silence, and never the proof that a refusal is. An unidentified
     * server hides the node, which may be running elsewhere, so that is silence too.
     */
    static ProbeResult of(NodeException failure) {
        String detail = detail(failure);
        return switch (failure.kind()) {
            case REFUSED -> new Failed(ProbeOutcome.REFUSED, detail);
            case RESTARTING -> new Failed(ProbeOutcome.RESTARTING, detail);
            case SILENT, BROKEN, UNIDENTIFIED -> new Failed(ProbeOutcome.SILENT, detail);
            case REJECTED, SQL -> new Failed(ProbeOutcome.REJECTED, detail);
            case NOT_DIALLED -> new NotAsked(detail);
        };
    }

    private static String detail(NodeException failure) {
        @Nullable String message = failure.getMessage();
        String text = message == null ? failure.kind().toString() : message;
        String state = failure.sqlState();
        return state == null || text.contains(state) ? text : text + " (" + state + ")";
    }
}
