package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects promises on the nodes that etcd cannot account for. They show that etcd has lost data or
 * was restored from an older copy, and that other deciders may have acted since. A promise never
 * decreases (I12), so each one that was seen is remembered for the lifetime of this object. Not
 * thread-safe.
 */
public final class UnknownPromises {

    private final Map<String, Promise> seen = new TreeMap<>();

    /**
     * Records the nodes' current promises, and returns those that etcd cannot account for.
     *
     * @param newest the highest promise that can have been made to a decider of this etcd
     * @return the promise of each node that has a higher one
     */
    public SortedMap<String, Promise> recordAndFindUnknown(
            Promise newest, ClusterSpec spec, Evidence evidence) {
        for (ClusterSpec.Node node : spec.nodes()) {
            evidence.state(node.name())
                    .map(state -> Promise.parse(state.promised()))
                    .ifPresent(promise -> seen.merge(node.name(), promise, Promise::max));
        }
        SortedMap<String, Promise> above = new TreeMap<>(seen);
        above.values().removeIf(promise -> !promise.forbids(newest));
        return above;
    }
}
