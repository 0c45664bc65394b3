package io.pgbaton.coordinator.recovery;

/**
 * Thrown when a switchover must be aborted, because a step missed its deadline or its result does
 * not allow the next step.
 */
public final class GivenUp extends Exception {
    private static final long serialVersionUID = 1L;

    public GivenUp(String why) {
        super(why, null, false, false);
    }
}
