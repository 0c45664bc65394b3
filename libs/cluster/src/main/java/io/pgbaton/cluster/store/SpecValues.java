package io.pgbaton.cluster.store;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.pgbaton.cluster.spec.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;

/** Converts a cluster spec to JSON, with each value spelled as in a cluster file. */
public final class SpecValues {

    private static final ObjectMapper MAPPER =
            Json.mapper()
                    .copy()
                    .registerModule(
                            new SimpleModule("cluster-file")
                                    .addSerializer(Duration.class, text(Quantity::format))
                                    .addSerializer(Path.class, text(Path::toString))
                                    .addSerializer(Enum.class, text(SpecValues::word)));

    private SpecValues() {}

    /** Returns the values of a spec, or of one of its sections. Absent values are left out. */
    public static JsonNode of(Record spec) {
        return MAPPER.valueToTree(spec);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <T> JsonSerializer<T> text(Function<T, String> spelling) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider serializers)
                    throws IOException {
                json.writeString(spelling.apply(value));
            }
        };
    }
}
