package io.pgbaton.pools.reconcile;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a pool's admin interface is unreachable or rejects a command. The message names the
 * pool's address and the cause.
 */
public final class ConsoleFailure extends Exception {
    private static final long serialVersionUID = 1L;

    public ConsoleFailure(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }
}
