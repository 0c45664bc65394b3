package io.pgbaton.cluster.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.events.EventCodec;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values stored in etcd to and from JSON. The format is the same as for events: times
 * are in ISO 8601, and null fields are omitted.
 */
public final class Json {

    private static final ObjectMapper MAPPER = EventCodec.json();

    private Json() {}

    /** Returns the underlying mapper, for printing values. */
    public static ObjectMapper mapper() {
        return MAPPER;
    }

    /**
     * Makes the mapper introspect the given types now. It would otherwise do so on first use, which
     * adds several tenths of a second to a failover.
     */
    static void warmUp(List<Class<?>> types) {
        types.forEach(type -> {
            MAPPER.writerFor(type);
            MAPPER.readerFor(type);
        });
    }

    public static String write(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("cannot serialize " + value, e);
        }
    }

    /** Parses a JSON value, or returns the fallback if the text is null or invalid. */
    public static <T> T readOr(@Nullable String json, Class<T> type, T fallback) {
        return readIfValid(json, type).orElse(fallback);
    }

    /** Parses a JSON value, or returns empty if the text is null or invalid. */
    public static <T> Optional<T> readIfValid(@Nullable String json, Class<T> type) {
        try {
            return Optional.ofNullable(json == null ? null : MAPPER.readValue(json, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a JSON value.
     *
     * @throws IllegalArgumentException if the text is invalid; the message includes the position
     */
    public static <T> T read(String json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "cannot parse JSON as " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
