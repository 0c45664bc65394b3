package io.pgbaton.coordinator;

import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.decider.DeciderElection;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The election and the observations of each cluster that this coordinator knows. Thread-safe. */
@Singleton
class ClusterRegistry {

    private final Map<String, DeciderElection> elections = new ConcurrentHashMap<>();
    private final Map<String, EvidenceFeed> evidence = new ConcurrentHashMap<>();
    private final Map<String, PoolFeed> pools = new ConcurrentHashMap<>();

    /** Returns the elections by cluster name, which only {@link Elections} changes. */
    Map<String, DeciderElection> elections() {
        return elections;
    }

    PoolFeed pools(String cluster) {
        return pools.computeIfAbsent(cluster, c -> new PoolFeed());
    }

    EvidenceFeed evidence(String cluster) {
        return evidence.computeIfAbsent(cluster, c -> new EvidenceFeed());
    }

    /** Returns the clusters for which this coordinator is the decider. */
    List<String> decidedClusters() {
        return elections.entrySet().stream()
                .filter(e -> e.getValue().isDecider())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    boolean decidesAny() {
        return elections.values().stream().anyMatch(DeciderElection::isDecider);
    }
}
