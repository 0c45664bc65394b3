package io.pgbaton.operator.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.pgbaton.operations.access.Sha256;

/** Hashes text and objects, to detect changes. */
public final class Digest {

    private static final ObjectWriter SORTED =
            new ObjectMapper().writer().with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

    private Digest() {}

    public static String of(String text) {
        return Sha256.of(text).substring(0, 16);
    }

    /**
     * Returns a hash of the object's JSON form that does not depend on the iteration order of its
     * maps.
     */
    public static String ofJson(Object value) {
        try {
            return of(SORTED.writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot serialize " + value.getClass(), e);
        }
    }
}
