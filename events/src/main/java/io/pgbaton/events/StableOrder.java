package io.pgbaton.events;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that equal values serialize to identical JSON. {@code Map.of} and {@code Set.of} iterate
 * in an order that changes with each start of the JVM, so maps and sets without a defined order are
 * sorted. Jackson's {@code ORDER_MAP_ENTRIES_BY_KEYS} would also sort those whose order is
 * meaningful, such as the steps of a recovery.
 */
final class StableOrder extends Serializers.Base {

    private static final Comparator<Object> BY_TEXT = Comparator.comparing(String::valueOf);
    private static final List<Class<?>> ORDERED =
            List.of(
                    LinkedHashMap.class,
                    SortedMap.class,
                    EnumMap.class,
                    LinkedHashSet.class,
                    SortedSet.class,
                    EnumSet.class);

    @Override
    public @Nullable JsonSerializer<?> findMapSerializer(
            SerializationConfig config,
            MapType type,
            BeanDescription description,
            JsonSerializer<Object> keys,
            TypeSerializer valueTypes,
            JsonSerializer<Object> values) {
        return hasOrder(type.getRawClass()) ? null : new OfMaps();
    }

    @Override
    public @Nullable JsonSerializer<?> findCollectionSerializer(
            SerializationConfig config,
            CollectionType type,
            BeanDescription description,
            TypeSerializer elementTypes,
            JsonSerializer<Object> elements) {
        return !type.isTypeOrSubTypeOf(Set.class) || hasOrder(type.getRawClass())
                ? null
                : new OfSets();
    }

    private static boolean hasOrder(Class<?> type) {
        return ORDERED.stream().anyMatch(ordered -> ordered.isAssignableFrom(type));
    }

    /**
     * Serializes a map, and sorts it only if its runtime class has no defined order. A field
     * declared as {@code Map} may still hold an ordered map.
     */
    private static final class OfMaps extends JsonSerializer<Map<?, ?>> {
        @Override
        public void serialize(Map<?, ?> map, JsonGenerator out, SerializerProvider provider)
                throws IOException {
            List<Object> keys = new ArrayList<>(map.keySet());
            if (!hasOrder(map.getClass())) {
                keys.sort(BY_TEXT);
            }
            Map<Object, @Nullable Object> ordered = new LinkedHashMap<>();
            keys.forEach(key -> ordered.put(key, map.get(key)));
            provider.defaultSerializeValue(ordered, out);
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, Map<?, ?> map) {
            return map.isEmpty();
        }
    }

    private static final class OfSets extends JsonSerializer<Set<?>> {
        @Override
        public void serialize(Set<?> set, JsonGenerator out, SerializerProvider provider)
                throws IOException {
            List<Object> elements = new ArrayList<>(set);
            if (!hasOrder(set.getClass())) {
                elements.sort(BY_TEXT);
            }
            provider.defaultSerializeValue(elements, out);
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, Set<?> set) {
            return set.isEmpty();
        }
    }
}
