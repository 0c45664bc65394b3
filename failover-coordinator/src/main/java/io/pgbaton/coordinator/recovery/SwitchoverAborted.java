package io.pgbaton.coordinator.recovery;

/**
 * Thrown when a switchover must be aborted, because a step missed its deadline or its result does
 * not allow the next step.
 */
public final class SwitchoverAborted extends Exception {
    private static final long serialVersionUID = 1L;

    public SwitchoverAborted(String why) {
        super(why, null, false, false);
    }
}
