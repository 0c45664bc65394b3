package io.pgbaton.lab.chaos.fault;

import java.time.Duration;

/**
 * A fault whose target host is not known yet, because that depends on which node is the primary at
 * injection time.
 *
 * @param kind the kind of fault
 * @param pick a random number that determines the details, such as which standby or how much delay;
 *     0 to {@link #PICKS} - 1
 * @param delay the time from the round's first fault until this one is injected
 * @param lasts the time until it is removed
 */
public record PlannedFault(FaultKind kind, int pick, Duration delay, Duration lasts) {
    /** The number of possible values of {@code pick}. */
    public static final int PICKS = 1 << 16;

    /** Returns an index below {@code count}, determined by {@code pick}. */
    public int oneOf(int count) {
        return pick % count;
    }

    /**
     * Returns whether the fault is removed as soon as a failover has completed and clients are
     * served again. This applies to two in three of the faults that can cause a failover. The
     * others last their full duration, to test a late return of the old primary.
     */
    public boolean brief() {
        return kind.mayMove() && (pick >> 4) % 3 != 0;
    }

    /**
     * Returns true for the given fraction of all {@code pick} values, independently of {@link
     * #oneOf}.
     */
    public boolean chance(double share) {
        return (pick >> 8) < share * (PICKS >> 8);
    }
}
