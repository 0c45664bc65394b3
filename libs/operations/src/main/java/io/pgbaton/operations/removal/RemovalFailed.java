package io.pgbaton.operations.removal;

/** Thrown when a removal is refused or cannot finish. The message says why, and what to do. */
public final class RemovalFailed extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RemovalFailed(String message) {
        super(message);
    }
}
