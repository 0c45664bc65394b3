package io.pgbaton.cluster.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when etcd is reachable, but a certificate, login or permission is rejected; the message
 * says which. The cause can be fixed without restarting this process.
 */
public final class StoreAccessDenied extends StoreUnavailable {
    private static final long serialVersionUID = 1L;

    public StoreAccessDenied(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
