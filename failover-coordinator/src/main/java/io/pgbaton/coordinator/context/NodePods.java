package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.recovery.host.NodeRestart;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Kubernetes pods of a cluster's nodes. Each pod has the name of its node. */
public interface NodePods extends NodeRestart {

    /**
     * The labels by which Services select a pod.
     *
     * @param role {@code primary} or {@code standby}, or null for neither
     * @param reads whether the read-only Service routes to the pod
     */
    record Labels(@Nullable String role, boolean reads) {}

    /** Returns the labels of a node's current pod, or empty if the node has no pod. */
    Optional<Labels> labels(String node) throws IOException;

    /** Replaces the labels of a node's pod. */
    void setLabels(String node, Labels labels) throws IOException;

    /** Returns the Kubernetes node that a node's pod runs on, or empty if there is none. */
    Optional<String> host(String node) throws IOException;

    @Override
    default boolean replacesPod() {
        return true;
    }

    /** Returns the pods of the pools, in the same namespace. */
    PoolPods pools();
}
