package io.pgbaton.lab.drill;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;

/** Waits for a fully healthy cluster, the state from which a failover is measured. */
public final class Health {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private Health() {}

    /**
     * Waits until every standby is a voter in the current quorum rule and no rule change is
     * pending. The nodes must agree: only the primary accepts writes, and all standbys stream from
     * it. Ends the hold after repeated failovers.
     */
    public static void await(Lab lab) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        int standbys = lab.nodes().size() - 1;
        Await.until(
                "a healthy cluster: %d voters, no change in progress".formatted(standbys),
                TIMEOUT,
                INTERVAL,
                () ->
                        etcd.get(Key.topology(LabClusterFile.CLUSTER))
                                .filter(topology -> isComplete(topology, standbys))
                                .filter(topology -> serversMatch(lab, topology, standbys))
                                .isPresent());
        LabAdoption.acknowledgeFailovers(lab);
    }

    /**
     * Waits until all other nodes stream from a primary. Returns false if they do not within the
     * lab's {@linkplain LabPlan#rejoinTimeout limit}.
     */
    public static boolean awaitStreams(Lab lab, PostgresServer primary) {
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        try {
            Await.until(
                    "all standbys to stream",
                    lab.plan().rejoinTimeout(),
                    INTERVAL,
                    () -> inspector.streamingFrom(primary) == lab.nodes().size() - 1);
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    private static boolean serversMatch(Lab lab, Topology topology, int standbys) {
        PostgresServer primary = lab.node(topology.primary());
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        return inspector.writable().equals(List.of(primary))
                && inspector.streamingFrom(primary) == standbys;
    }

    private static boolean isComplete(Topology topology, int standbys) {
        return topology.pending() == null && topology.rule().voters().size() == standbys;
    }
}
