package io.pgbaton.measure;

/**
 * Thrown when a measurement cannot be made or verified. The message says what failed, where, and
 * what to do.
 */
final class MeasurementException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MeasurementException(String message) {
        super(message);
    }

    MeasurementException(String message, Throwable cause) {
        super(message, cause);
    }
}
