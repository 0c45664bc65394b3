package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the stored {@link FailureForecast} still applies. The decider updates it only
 * while the primary is healthy and nothing else is in progress, so at any other time it would
 * promise a failover that may be impossible.
 */
final class CurrentFailureForecast {

    private CurrentFailureForecast() {}

    /**
     * Returns the outlook that applies now, or null if it is unknown.
     *
     * @param hold the hold that is in effect, or null
     */
    static @Nullable FailureForecast read(
            Store store,
            String cluster,
            @Nullable Topology topology,
            @Nullable Hold hold,
            List<ClusterStatus.NodeLine> nodes) {
        if (topology == null || store.get(Key.decider(cluster)).isEmpty()) {
            return null;
        }
        boolean behind =
                store.get(Key.putBack(cluster)).isPresent()
                        || store.get(Key.refusal(cluster))
                                .filter(refusal ->
                                        refusal.value().veto().equals(Refusal.ETCD_BEHIND))
                                .isPresent();
        if (behind) {
            return noFailover(topology, true, "etcd has older data than the nodes");
        }
        Versioned<FailureForecast> stored =
                store.get(Key.forecast(cluster))
                        .filter(found -> found.value().epoch().equals(topology.epoch()))
                        .orElse(null);
        if (stored == null
                || isUnsettled(store, cluster)
                || Headline.unwritablePrimaryState(topology, nodes).isPresent()) {
            return null;
        }
        // A hold takes effect at once, and the stored outlook follows seconds later.
        boolean heldSince =
                hold != null
                        && store.get(Key.hold(cluster))
                                .filter(key -> key.modRevision() > stored.modRevision())
                                .isPresent();
        return heldSince
                ? noFailover(topology, false, "automatic failovers are on hold")
                : new PlacementForecast(store, cluster).addTo(stored.value());
    }

    private static boolean isUnsettled(Store store, String cluster) {
        return store.get(Key.verdict(cluster)).isPresent()
                || store.get(Key.recovery(cluster))
                        .filter(journal -> !journal.value().phase().terminal())
                        .isPresent()
                || store.get(Key.restoration(cluster))
                        .filter(request -> !request.value().hasEnded())
                        .isPresent()
                || store.get(Key.siteReport(cluster))
                        .filter(site -> site.value().role() != SiteReport.Role.SERVES)
                        .isPresent();
    }

    private static FailureForecast noFailover(Topology topology, boolean harm, String why) {
        return new FailureForecast(
                topology.epoch(),
                List.of(FailureForecast.Loss.withoutSuccessor(topology.primary(), harm, why)));
    }
}
