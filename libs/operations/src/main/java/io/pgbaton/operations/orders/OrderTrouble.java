package io.pgbaton.operations.orders;

/**
 * Thrown when a request is not carried out. The message says what failed, where, and what to do.
 */
public final class OrderTrouble extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OrderTrouble(String message) {
        super(message);
    }
}
