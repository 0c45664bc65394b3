package io.pgbaton.events;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a decoded event has a value for every record component that is not {@code @Nullable}.
 * A field that is added to an event type later must therefore be {@code @Nullable}, because older
 * events lack it.
 */
final class Completeness {

    private static final Map<Class<?>, RecordComponent[]> REQUIRED = new ConcurrentHashMap<>();

    private Completeness() {}

    /**
     * Checks that no required component is null, in this record or in a nested one.
     *
     * @throws MalformedEvent with the name of the missing component
     */
    static void check(Object value) {
        for (RecordComponent component : references(value.getClass())) {
            Object held = read(component, value);
            boolean optional = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (held == null && !optional) {
                throw new MalformedEvent(component.getName() + " is missing");
            }
            if (held instanceof Record) {
                check(held);
            }
        }
    }

    private static RecordComponent[] references(Class<?> type) {
        return REQUIRED.computeIfAbsent(
                type,
                t ->
                        Arrays.stream(t.getRecordComponents())
                                .filter(component -> !component.getType().isPrimitive())
                                .toArray(RecordComponent[]::new));
    }

    private static @Nullable Object read(RecordComponent component, Object value) {
        try {
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }
}
