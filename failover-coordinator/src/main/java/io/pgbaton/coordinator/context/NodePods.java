package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.recovery.NodeRestart;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The cluster's nodes as pods, each named like its node. */
public interface NodePods extends NodeRestart {

    /**
     * What Services select a pod by.
     *
     * @param role {@code primary} or {@code standby}; null: neither
     * @param reads whether the door for reads leads there
     */
    record Labels(@Nullable String role, boolean reads) {}

    /** Those of the pod that a node is now; empty: there is none. */
    Optional<Labels> labels(String node) throws IOException;

    /** Gives that pod others. */
    void label(String node, Labels labels) throws IOException;

    /** Returns the Kubernetes node that a node's pod runs on, or empty if there is none. */
    Optional<String> host(String node) throws IOException;

    /** Returns the pods of the pools, in the same namespace. */
    PoolPods pools();
}
