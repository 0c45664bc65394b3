package io.pgbaton.connect.bus;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.EventType;
import io.pgbaton.events.MalformedEvent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * Decodes events from Kafka records, which carry the event's attributes as headers and its data as
 * the value.
 */
public final class EventRecord {

    private EventRecord() {}

    /** Tests who has signed a record. */
    @FunctionalInterface
    public interface Signer {
        /**
         * Returns whether the record was signed with the {@link SigningKey} that has this public
         * key.
         */
        boolean has(String publicKey);
    }

    /**
     * Returns the signer of a record that was decoded as this event. An unsigned record matches no
     * key.
     */
    static Signer signer(ConsumerRecord<?, byte[]> record, Envelope decoded) {
        Header signature = record.headers().lastHeader(SigningKey.HEADER);
        return publicKey ->
                signature != null
                        && SigningKey.verify(
                                publicKey,
                                EventType.of(decoded.data()).type(),
                                record.value(),
                                new String(signature.value(), StandardCharsets.UTF_8));
    }

    /**
     * Returns the event in a Kafka record, or empty if this version does not know the event's type.
     *
     * @throws MalformedEvent if the record is not a valid event
     */
    public static Optional<Envelope> decode(ConsumerRecord<?, byte[]> record) {
        Map<String, String> headers = new HashMap<>();
        record.headers()
                .forEach(h -> headers.put(h.key(), new String(h.value(), StandardCharsets.UTF_8)));
        byte[] body = record.value() == null ? new byte[0] : record.value();
        return EventCodec.decode(headers, body);
    }
}
