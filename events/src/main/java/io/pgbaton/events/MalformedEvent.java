package io.pgbaton.events;

/** Thrown when a Kafka record is not a valid pgbaton event. The message describes the problem. */
public final class MalformedEvent extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedEvent(String message) {
        super(message);
    }
}
