package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Rejoin;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a standby was not repointed to a primary.
 *
 * @param why a clause for messages, whose subject is the standby
 * @param requiredRepair the minimum repair (rewind or re-clone) if the standby is proven unable to
 *     follow with its current data, and otherwise null
 */
public record NotRepointed(String why, Rejoin.@Nullable How requiredRepair) {
    /** Returns whether the standby must be rewound or re-cloned. */
    public boolean diverged() {
        return requiredRepair != null;
    }

    /** Returns a transient reason, which may be gone at the next attempt. */
    static NotRepointed transientReason(String why) {
        return new NotRepointed(why, null);
    }

    @Override
    public String toString() {
        return why;
    }
}
