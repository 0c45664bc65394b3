package io.pgbaton.connect.http;

/**
 * Thrown when a pgbaton service was reached but gave no usable response. The message continues a
 * sentence that begins with the service's name, and says what to do.
 */
public final class ServiceRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ServiceRefusal(String message) {
        super(message);
    }

    ServiceRefusal(String message, Throwable cause) {
        super(message, cause);
    }
}
