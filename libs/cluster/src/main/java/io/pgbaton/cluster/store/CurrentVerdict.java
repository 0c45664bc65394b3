package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.VerdictKind;
import java.time.Instant;

/**
 * The decider's current verdict on an unhealthy primary, stored so that {@code status} can show it.
 *
 * @param verdict the verdict's name in events and in the documentation
 * @param since when the decider first reached the verdict, by its own clock
 * @param reason a one-sentence explanation
 */
public record CurrentVerdict(
        Epoch epoch, String primary, String verdict, Instant since, String reason) {

    /** Returns whether this verdict is of the given kind. An unknown verdict is of none. */
    public boolean is(VerdictKind kind) {
        return kind.label().equals(verdict);
    }
}
