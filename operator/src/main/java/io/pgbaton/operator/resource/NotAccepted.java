package io.pgbaton.operator.resource;

/** Thrown when a resource cannot be applied as it is. What was applied before keeps running. */
public final class NotAccepted extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    /**
     * Creates the exception.
     *
     * @param reason the reason of the condition Accepted, in CamelCase
     */
    public NotAccepted(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }

    /** Returns the exception for an invalid field, such as {@code spec.roles}. */
    public static NotAccepted invalid(String field, String problem) {
        return new NotAccepted("InvalidSpec", field + ": " + problem);
    }
}
