package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import java.time.Duration;
import java.time.Instant;

/**
 * What must happen before a node's server is stopped (docs/design/failover.md, "Planned stops").
 */
public sealed interface PlannedStop {

    /** The server may stop at once. */
    record StopNow(String why) implements PlannedStop {}

    /** The node is the primary of this epoch, and a switchover is to be tried first. */
    record SwitchOver(Epoch epoch, SwitchoverRequest.Drain drain) implements PlannedStop {}

    /**
     * Decides from the cluster's state in etcd.
     *
     * @param wait how long running transactions may delay the switchover. They are then terminated,
     *     as the stop would do.
     */
    static PlannedStop of(ClusterSnapshot snapshot, String node, Duration wait, Instant now) {
        ClusterSpec spec = snapshot.declaredFile().read().orElse(null);
        if (spec != null) {
            DeclaredNodes.require(spec, node);
        }
        Topology topology = snapshot.value(Key.topology(snapshot.cluster()));
        if (spec == null || topology == null || !topology.primary().equals(node)) {
            return new StopNow("it is not the primary");
        }
        Hold hold = snapshot.value(Key.hold(snapshot.cluster()));
        if (hold != null && hold.kind() == Hold.Kind.OPERATOR && hold.isActiveAt(now)) {
            return new StopNow("the cluster is " + hold.describe());
        }
        Restoration restore = snapshot.value(Key.restoration(snapshot.cluster()));
        if (restore != null && !restore.hasEnded()) {
            return new StopNow("an in-place restore is running");
        }
        if (spec.durability().whenShort() == ClusterSpec.WhenShort.BLOCK
                && spec.nodes().stream().filter(ClusterSpec.Node::promotable).count() <= 2) {
            return new StopNow("a new primary would have no standby to acknowledge its commits");
        }
        return new SwitchOver(
                topology.epoch(),
                new SwitchoverRequest.Drain(
                        wait.toMillis(),
                        true,
                        Math.min(wait.toMillis(), spec.drain().pauseTimeout().toMillis())));
    }
}
