package io.pgbaton.lab.drill;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.TopologyChanged;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.util.List;

/**
 * Detects that a failover or switchover is complete: a newer epoch is sealed, and the pool routes
 * to its primary.
 */
final class Handover {

    private Handover() {}

    /** Returns whether the received events show completion after the given epoch. */
    static boolean completedAfter(List<Envelope> received, long epoch) {
        return received.stream().anyMatch(event -> sealed(event, epoch))
                && received.stream().anyMatch(event -> routed(event, epoch));
    }

    /** Returns whether etcd shows completion after the given epoch. Works without Kafka. */
    static boolean recorded(EtcdJsonClient etcd, long epoch) {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER))
                        .filter(topology -> topology.epoch().number() > epoch)
                        .isPresent()
                && etcd.get(Key.pool(LabClusterFile.CLUSTER, "rw"))
                        .filter(pool -> pool.epoch().number() > epoch)
                        .isPresent();
    }

    private static boolean sealed(Envelope event, long epoch) {
        return event.data() instanceof TopologyChanged changed && changed.epoch() > epoch;
    }

    private static boolean routed(Envelope event, long epoch) {
        return event.data() instanceof PoolApplied applied && applied.epoch() > epoch;
    }
}
