package io.pgbaton.coordinator.kubernetes;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds Kubernetes nodes that run several PostgreSQL pods. Used by one thread. */
final class SharedHosts {

    private Map<String, Set<String>> reported = Map.of();

    /**
     * Returns each host that runs several PostgreSQL nodes, with those nodes, unless the previous
     * call found the same.
     *
     * @param hosts the host of each node
     */
    Map<String, Set<String>> newlyShared(Map<String, String> hosts) {
        Map<String, Set<String>> shared = new TreeMap<>();
        hosts.forEach((node, host) -> shared.computeIfAbsent(host, h -> new TreeSet<>()).add(node));
        shared.values().removeIf(nodes -> nodes.size() < 2);
        Map<String, Set<String>> added = new TreeMap<>(shared);
        added.entrySet().removeAll(reported.entrySet());
        reported = shared;
        return added;
    }
}
