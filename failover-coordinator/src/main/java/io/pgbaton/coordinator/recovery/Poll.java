package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.NodeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Checks a condition repeatedly until it holds or a deadline has passed. */
public final class Poll {

    /**
     * The number of initial pauses that are short. Most conditions hold almost immediately; the
     * rest are polled less often.
     */
    private static final int SHORT_PAUSES = 8;

    private static final long SHORT_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(3);

    private final long deadline;

    private Poll(long deadline) {
        this.deadline = deadline;
    }

    public static Poll within(Duration bound) {
        return new Poll(System.nanoTime() + bound.toNanos());
    }

    /** A condition that is checked by querying a node. */
    @FunctionalInterface
    public interface Check {
        boolean isSo() throws NodeException;
    }

    /** Polls the condition, and returns whether it became true before the deadline. */
    public boolean until(Check check) throws NodeException {
        for (int polls = 0; !check.isSo(); polls++) {
            if (!pause(polls)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Polls a condition that needs no query to a node, and returns whether it became true before
     * the deadline.
     */
    boolean untilTrue(BooleanSupplier condition) {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            if (!pause(polls)) {
                return false;
            }
        }
        return true;
    }

    private boolean pause(int polls) {
        if (System.nanoTime() - deadline > 0) {
            return false;
        }
        LockSupport.parkNanos(polls < SHORT_PAUSES ? SHORT_PAUSE : PAUSE);
        return true;
    }
}
