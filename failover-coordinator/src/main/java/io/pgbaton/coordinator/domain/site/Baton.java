package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.Sites;

/**
 * The last commit of a primary that hands over to the other site: a row in {@code pgbaton.site}
 * (docs/design/failover.md, "Two sites"). Only the promises of the receiving site's nodes determine
 * whether the baton is valid. Has no side effects.
 *
 * @param epoch the epoch of the site that hands over
 * @param site the site that is to become active
 */
public record Baton(Epoch epoch, String site) {
    /**
     * Returns whether this site may take the baton on a node that has the row. The giving site
     * stays active by raising the promise of every node of this site to the baton's epoch. The
     * receiving site takes over by raising one node's promise to an epoch of its own. Only one of
     * the two can succeed (I15).
     *
     * @param followed the epoch of the other site's newest topology that this site knows
     * @param promised the node's promise
     */
    public boolean canBeTaken(Sites sites, Epoch followed, Promise promised) {
        int later = promised.epoch().compareTo(epoch);
        return site.equals(sites.here())
                && epoch.compareTo(followed) > 0
                && (later < 0 || (later > 0 && sites.owns(promised.epoch())));
    }
}
