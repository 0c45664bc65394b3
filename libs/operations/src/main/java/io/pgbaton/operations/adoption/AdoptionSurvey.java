package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Queries all nodes of a cluster in parallel and plans the cluster's adoption. Changes nothing. */
public final class AdoptionSurvey {

    /** The data read from each reachable node, and the error for each unreachable one. */
    private record Found<T>(Map<String, T> nodes, Map<String, String> unreachable) {}

    /** Reads one node. */
    private interface Reader<T> {
        T read(ClusterSpec.Node node) throws NodeException;
    }

    private AdoptionSurvey() {}

    /**
     * Returns the changes that adopting the cluster would make now, or the reasons for refusing it.
     */
    public static AdoptionPlan survey(ClusterSpec spec, NodeDialer dialer, Duration timeout) {
        NodeFactsReader reader = new NodeFactsReader(dialer, timeout);
        Found<NodeFacts> all = of(spec, node -> reader.read(spec, node));
        return AdoptionPlanner.plan(spec, all.nodes(), all.unreachable());
    }

    /**
     * Returns the adoption plan, or the reasons for refusal, for a cluster whose epochs are missing
     * or outdated in etcd.
     *
     * @param known the highest epoch recorded in etcd
     */
    public static AdoptionPlan surveyAboveEpoch(
            Epoch known, ClusterSpec spec, NodeDialer dialer, Duration timeout) {
        NodeRecordsReader reader = new NodeRecordsReader(dialer, timeout);
        Found<NodeRecords> all = of(spec, node -> reader.read(spec, node));
        return EtcdLossPlanner.plan(spec, all.nodes(), all.unreachable(), known);
    }

    private static <T> Found<T> of(ClusterSpec spec, Reader<T> reader) {
        Map<String, T> found = new ConcurrentSkipListMap<>();
        Map<String, String> unreachable = new ConcurrentSkipListMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterSpec.Node node : spec.nodes()) {
                threads.execute(() -> {
                    try {
                        found.put(node.name(), reader.read(node));
                    } catch (NodeException | IllegalArgumentException e) {
                        unreachable.put(node.name(), String.valueOf(e.getMessage()));
                    }
                });
            }
        }
        return new Found<>(found, unreachable);
    }
}
