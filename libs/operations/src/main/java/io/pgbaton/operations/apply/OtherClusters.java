package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Hosts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Checks a spec for conflicts with the other declared clusters. Two deciders that manage the same
 * server undo each other's work, and so do two clusters that route the same database of a pool. A
 * mistyped {@code metadata.name} creates such a second cluster. Performs no I/O.
 */
final class OtherClusters {

    private OtherClusters() {}

    /** Returns one line for each conflict with another cluster. */
    static List<String> objections(ClusterSpec next, Collection<ClusterSpec> others) {
        List<String> lines = new ArrayList<>();
        for (ClusterSpec other : others) {
            lines.addAll(servers(next, other));
            for (ClusterSpec.Pool pool : next.pools()) {
                other.pools().forEach(theirs -> lines.addAll(pool(pool, theirs, other.name())));
            }
        }
        return lines;
    }

    private static List<String> servers(ClusterSpec next, ClusterSpec other) {
        Map<String, String> theirs = new HashMap<>();
        other.nodes()
                .forEach(
                        node -> theirs.put(Hosts.normalizedEndpoint(node.endpoint()), node.name()));
        List<String> lines = new ArrayList<>();
        for (ClusterSpec.Node node : next.nodes()) {
            String taken = theirs.get(Hosts.normalizedEndpoint(node.endpoint()));
            if (taken != null) {
                lines.add(
                        "%s (%s) is already node %s of cluster %s; correct the address or metadata.name"
                                .formatted(node.name(), node.endpoint(), taken, other.name()));
            }
        }
        return lines;
    }

    private static List<String> pool(
            ClusterSpec.Pool pool, ClusterSpec.Pool theirs, String cluster) {
        List<String> lines = new ArrayList<>();
        boolean same =
                Hosts.normalizedEndpoint(pool.admin())
                        .equals(Hosts.normalizedEndpoint(theirs.admin()));
        String type = pool.type().name().toLowerCase(Locale.ROOT);
        if (same && !pool.type().shareable()) {
            lines.add(
                    "pool %s: this %s is already managed by cluster %s (pool %s), and can route to only one"
                                    .formatted(pool.name(), type, cluster, theirs.name())
                            + " primary; give each cluster its own pool");
        } else if (same) {
            pool.databases().stream()
                    .filter(theirs.databases()::contains)
                    .map(database ->
                            "pool %s: database %s is already routed by cluster %s (pool %s)"
                                    .formatted(pool.name(), database, cluster, theirs.name()))
                    .forEach(lines::add);
        }
        if (pool.fragment() != null && Objects.equals(pool.fragment(), theirs.fragment())) {
            lines.add(
                    "pool %s: fragment file %s is already used by cluster %s (pool %s); use a separate file"
                            .formatted(pool.name(), pool.fragment(), cluster, theirs.name()));
        }
        return lines;
    }
}
