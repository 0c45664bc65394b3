package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.connect.node.NodeException;
import org.jspecify.annotations.Nullable;

/**
 * The time after which the active site must not stop writes for a site switchover, because the
 * standby site is about to resume its pools (docs/design/decisions/0167). Both sites use the
 * primary's clock.
 *
 * @param millis the Unix time; null if the standby site's version sets no deadline
 */
public record HandoverDeadline(@Nullable Long millis) {

    /** Returns the Unix time by the primary's clock, in milliseconds. */
    public static long readClock(ClientTransactions.Query primary) throws NodeException {
        return Long.parseLong(
                primary.run("select (extract(epoch from clock_timestamp()) * 1000)::bigint")
                        .singleText());
    }

    void requireNotPassed(ClientTransactions.Query primary)
            throws NodeException, SwitchoverAborted {
        if (millis != null && readClock(primary) > millis) {
            throw new SwitchoverAborted(
                    "the standby site's pools would resume before the handover is complete; try again");
        }
    }
}
