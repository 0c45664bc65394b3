package io.pgbaton.connect.dns;

import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Resolves a cluster's host names in advance, so that their first use needs no DNS answer. */
public final class ClusterHosts {
    private ClusterHosts() {}

    /**
     * Returns a listener that caches the host names of each cluster view for DNS outages, and then
     * passes the view to {@code listener}.
     */
    public static Consumer<ClusterView> cachingListener(Consumer<ClusterView> listener) {
        return view -> {
            ClusterSpec spec = view.spec();
            if (spec != null) {
                cacheHostNames(spec, view.servers());
            }
            listener.accept(view);
        };
    }

    /**
     * Caches the host names of all nodes and pools for DNS outages. A node's fallback is the
     * address at which its server was identified.
     */
    public static void cacheHostNames(ClusterSpec spec, @Nullable KnownServers servers) {
        HostResolver resolver = HostResolver.shared();
        for (ClusterSpec.Node node : spec.allNodes()) {
            ServerInstance server = servers == null ? null : servers.server(node.name());
            if (server == null) {
                resolver.cacheForOutage(node.host());
            } else {
                resolver.cacheForOutage(node.host(), server.peer());
            }
        }
        spec.pools().forEach(pool -> resolver.cacheForOutage(pool.host()));
    }
}
