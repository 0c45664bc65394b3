package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.connect.node.NodeException;

/**
 * Thrown when a switchover must be aborted, because a step missed its deadline or its result does
 * not allow the next step.
 */
public final class SwitchoverAborted extends Exception {
    private static final long serialVersionUID = 1L;

    public SwitchoverAborted(String why) {
        super(why, null, false, false);
    }

    /** Creates an exception for a node that has failed a step. */
    public SwitchoverAborted(NodeException cause) {
        super(String.valueOf(cause.getMessage()), cause, false, false);
    }
}
