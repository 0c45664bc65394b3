package io.pgbaton.events;

import java.time.Instant;
import java.util.UUID;

/**
 * An event with its CloudEvents 1.0 attributes.
 *
 * @param id the event's ID, unique in combination with the source
 * @param source {@code /pgbaton/<service>/<vantage or host>}
 * @param time when the event occurred
 * @param data the event's payload
 */
public record Envelope(String id, String source, Instant time, Event data) {

    /** Creates an envelope with a random ID. */
    public static Envelope of(String source, Instant time, Event data) {
        return new Envelope(UUID.randomUUID().toString(), source, time, data);
    }
}
