package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.Sites;

/**
 * The last commit of a primary that hands the writes to the other site: a row of {@code
 * pgbaton.site} (docs/failover.md, "Two sites"). Whether it counts is decided by the promises of
 * that site's nodes, and by nothing else. Pure.
 *
 * @param epoch of the site that gives
 * @param site the one that is to serve
 */
public record Baton(Epoch epoch, String site) {
    /**
     * Whether a site may take it by a node that has it. The site that gives keeps the writes by
     * having every such node promise this epoch; the one that takes, by having one promise an epoch
     * of its own. Only one of them can succeed (I15).
     *
     * @param followed the epoch of the newest topology that this site has of the other
     * @param promised the node's promise
     */
    public boolean canBeTaken(Sites sites, Epoch followed, Promise promised) {
        int later = promised.epoch().compareTo(epoch);
        return site.equals(sites.here())
                && epoch.compareTo(followed) > 0
                && (later < 0 || (later > 0 && sites.owns(promised.epoch())));
    }
}
