package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Rejoin;
import org.jspecify.annotations.Nullable;

/**
 * Why a standby was not sent to a primary.
 *
 * @param why a clause for people
 * @param cure the least that it takes, where it is proven that it cannot follow with the data it
 *     has; null: that is not proven
 */
public record NotRepointed(String why, Rejoin.@Nullable How cure) {
    /** Whether it is to be rebuilt. */
    public boolean offLine() {
        return cure != null;
    }

    /** Something that may be otherwise at the next try. */
    static NotRepointed passing(String why) {
        return new NotRepointed(why, null);
    }

    @Override
    public String toString() {
        return why;
    }
}
