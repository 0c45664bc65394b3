package io.pgbaton.operations.eventtext;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.EventType;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Formats an event as one line in CloudEvents' structured JSON format (JSON Event Format 1.0.2).
 */
public final class CloudEventLine {

    private CloudEventLine() {}

    /** Returns the event as one line. */
    public static String of(Envelope envelope) {
        return tree(envelope).toString();
    }

    /**
     * Parses the result of {@link #tree}.
     *
     * @return the event; empty if this version does not know its type
     */
    public static Optional<Envelope> parse(JsonNode event) {
        Map<String, String> headers = new HashMap<>();
        event.properties()
                .forEach(field -> headers.put("ce_" + field.getKey(), field.getValue().asText()));
        return EventCodec.decode(
                headers, event.path("data").toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the event as a JSON object. */
    public static JsonNode tree(Envelope envelope) {
        ObjectMapper json = EventCodec.json();
        EventType type = EventType.of(envelope.data());
        ObjectNode event = json.createObjectNode();
        event.put("specversion", "1.0");
        event.put("id", envelope.id());
        event.put("source", envelope.source());
        event.put("type", type.type());
        event.put("subject", envelope.data().subject());
        event.put("time", envelope.time().toString());
        event.put("dataschema", type.dataschema());
        event.put("datacontenttype", "application/json");
        event.set("data", json.valueToTree(envelope.data()));
        return event;
    }
}
