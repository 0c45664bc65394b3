package io.pgbaton.cluster.domain.request;

import java.time.Duration;
import java.time.Instant;

/**
 * A request that an operator writes to etcd for a service to execute. The service writes the result
 * to the same key.
 */
public interface OperatorRequest {

    /**
     * How long a request may wait. One that has not started by then is refused, because its author
     * is no longer waiting for it.
     */
    Duration EXPIRES = Duration.ofMinutes(1);

    /** Returns the ID that distinguishes this request from earlier and later ones. */
    String id();

    /** Returns the user who made the request. */
    String author();

    /** Returns when the request was written. */
    Instant asked();

    /** Returns whether the request is waiting for a service to start it. */
    boolean waiting();

    /**
     * Returns whether a service has ever started the request. A request can be both tried and
     * waiting, if it is to be retried after a failure.
     */
    default boolean wasStarted() {
        return !waiting();
    }

    /** Returns whether the request has reached a final state. */
    boolean hasEnded();

    /** Returns whether the request has waited too long without being started. */
    default boolean expired(Instant now) {
        return waiting() && now.isAfter(asked().plus(EXPIRES));
    }
}
