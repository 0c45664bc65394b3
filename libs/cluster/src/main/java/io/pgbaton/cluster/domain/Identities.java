package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The identified servers of a cluster (docs/design/failover.md, I16).
 *
 * @param system the system identifier of the primary; null until the primary has answered
 * @param nodes by node name; a declared node without an entry has not been identified
 * @param routes by target node and then by source node, the numeric address at which the source has
 *     reached the target's identified server; only for targets that have a host name
 */
public record Identities(
        @Nullable String system,
        Map<String, NodeIdentity> nodes,
        Map<String, Map<String, String>> routes)
        implements ReplicationRoutes {

    public Identities(
            @Nullable String system,
            Map<String, NodeIdentity> nodes,
            @Nullable Map<String, Map<String, String>> routes) {
        this.system = system;
        this.nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        this.routes =
                routes == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(routes));
    }

    /** Creates identities without routes. */
    public Identities(@Nullable String system, Map<String, NodeIdentity> nodes) {
        this(system, nodes, null);
    }

    @Override
    public @Nullable String address(String source, String target) {
        return routes.getOrDefault(target, Map.of()).get(source);
    }

    /** Returns these identities with one added or replaced. Routes to a moved node are dropped. */
    public Identities with(String node, NodeIdentity identity) {
        Map<String, NodeIdentity> all = new TreeMap<>(nodes);
        NodeIdentity before = all.put(node, identity);
        Map<String, Map<String, String>> kept = new TreeMap<>(routes);
        if (before == null || !before.hasSameRoute(identity)) {
            kept.remove(node);
        }
        return new Identities(system, all, kept);
    }

    /** Returns these identities with one route replaced, or removed if the address is null. */
    public Identities withRoute(String source, String target, @Nullable String address) {
        Map<String, String> sources = new TreeMap<>(routes.getOrDefault(target, Map.of()));
        sources.compute(source, (_, _) -> address);
        Map<String, Map<String, String>> all = new TreeMap<>(routes);
        all.compute(
                target, (_, _) -> sources.isEmpty() ? null : Collections.unmodifiableMap(sources));
        return new Identities(system, nodes, all);
    }

    /** Returns the identities and routes of the given nodes only. */
    public Identities restrictedTo(Collection<String> declared) {
        Map<String, NodeIdentity> kept = new TreeMap<>(nodes);
        kept.keySet().retainAll(declared);
        Identities result = new Identities(system, kept);
        for (String target : kept.keySet()) {
            for (String source : kept.keySet()) {
                result = result.withRoute(source, target, address(source, target));
            }
        }
        return result;
    }
}
