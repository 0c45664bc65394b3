package io.pgbaton.operations.removal;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;

/**
 * Recognizes a removed cluster by the marker on its primary. Its nodes know epochs that etcd does
 * not, as after a loss of etcd's data, but adopting it again needs no operator's consent.
 */
public final class RemovedCluster {

    private RemovedCluster() {}

    /** Returns whether a node that this host can query is the primary of a removed cluster. */
    public static boolean isRemoved(NodeDialer dialer, ClusterSpec spec) {
        return spec.engine() == ClusterSpec.Engine.STREAMING
                && spec.sites() == null
                && spec.nodes().parallelStream()
                        .anyMatch(node -> isReleasedPrimary(dialer, spec, node));
    }

    private static boolean isReleasedPrimary(
            NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node node) {
        try {
            return NodeReport.read(dialer, spec, node).isReleasedPrimary();
        } catch (NodeException | UnusablePasswordFile e) {
            // Without evidence, the adoption is refused if it needs consent.
            return false;
        }
    }
}
