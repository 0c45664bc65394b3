package io.pgbaton.coordinator.context;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The pods of a cluster's pools, each named like its pool, and the Service in front of them. */
public interface PoolPods {

    /**
     * A pool's pod.
     *
     * @param ready whether it is ready and not being deleted
     * @param service the Service that it may be withdrawn from; null if its manifest names none
     * @param withdrawn whether it is labelled to receive no new clients
     */
    record PoolPod(boolean ready, @Nullable String service, boolean withdrawn) {}

    /** Returns the pod of a pool, or empty if no pod has that name. */
    Optional<PoolPod> pod(String pool) throws IOException;

    /** Labels the pod of a pool as withdrawn, or as accepting clients. */
    void setWithdrawn(String pool, boolean withdrawn) throws IOException;

    /** Makes a Service exclude the withdrawn pods, or restores the selector of its manifest. */
    void excludeWithdrawn(String service, boolean exclude) throws IOException;
}
