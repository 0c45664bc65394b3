package io.pgbaton.cluster.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when no quorum of etcd responded in time. The request may or may not have been applied.
 */
public sealed class StoreUnavailable extends RuntimeException permits StoreAccessDenied {
    private static final long serialVersionUID = 1L;

    public StoreUnavailable(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
