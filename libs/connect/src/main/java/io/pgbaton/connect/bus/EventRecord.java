package io.pgbaton.connect.bus;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.MalformedEvent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Decodes events from Kafka records, which carry the event's attributes as headers and its data as
 * the value.
 */
public final class EventRecord {

    private EventRecord() {}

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
