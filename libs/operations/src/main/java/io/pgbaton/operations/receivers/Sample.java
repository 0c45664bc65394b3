package io.pgbaton.operations.receivers;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A test notification that an operator sends to a receiver to verify delivery.
 *
 * @param id a unique id
 * @param answered when the gateway attempted the delivery; null if it has not yet
 * @param trouble why the delivery failed and what to do; null if it succeeded or has not been
 *     attempted
 */
public record Sample(
        String id,
        String author,
        Instant asked,
        @Nullable Instant answered,
        @Nullable String trouble) {

    /** The longest time that a requester waits for the result of a test notification. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    public Sample tried(Instant now, @Nullable String why) {
        return new Sample(id, author, asked, now, why);
    }
}
