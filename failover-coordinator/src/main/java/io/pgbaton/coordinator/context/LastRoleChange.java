package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when this decider last sealed a primary, so that outdated observations can be
 * discarded. Earlier observations of the old primary still show it as writable, and must not count
 * as a stray primary or a split brain. Earlier failed probes of the new primary must not declare it
 * failed, because it responded when it was sealed. Not thread-safe.
 */
public final class LastRoleChange {

    private final Timers timers;
    private @Nullable Move move;

    private record Move(String from, String to) {}

    /**
     * @param nanoTime a monotonic clock
     */
    public LastRoleChange(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * Records that an epoch was sealed with {@code to} as its primary, which may be the same node
     * as before.
     */
    public void recordSeal(String from, String to) {
        // Reset the timer: the same change can occur twice in a row, as when a primary is
        // re-adopted.
        timers.track(this, null);
        move = new Move(from, to);
        timers.track(this, move);
    }

    /**
     * Returns the evidence without the observations that the last role change has made obsolete.
     */
    public Evidence withoutObsolete(Evidence evidence) {
        Move last = move;
        if (last == null) {
            return evidence;
        }
        Duration ago = timers.timeInState(this, last);
        Evidence served = evidence.servedSince(last.to(), ago);
        return recent() ? served.since(last.from(), ago) : served;
    }

    /**
     * Returns whether the primary changed within the last second. Routine maintenance then waits,
     * so that clients are served first.
     */
    public boolean recent() {
        Move last = move;
        return last != null
                && !last.from().equals(last.to())
                && timers.timeInState(this, last).compareTo(AgedObservation.MAX_AGE) <= 0;
    }
}
