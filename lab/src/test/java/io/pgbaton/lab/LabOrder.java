package io.pgbaton.lab;

import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Orders the lab's test classes. Classes whose JVMs record AOT caches run first, so that all later
 * labs start faster. Classes that use the {@link SharedLab} run last and consecutively, because no
 * other lab can run at the same time. Within each group, classes are sorted by name, so every run
 * has the same order.
 */
public final class LabOrder implements ClassOrderer {

    private enum Turn {
        RECORDING,
        OF_ITS_OWN,
        SHARING
    }

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(
                        Comparator.<ClassDescriptor, Turn>comparing(
                                        found -> turn(found.getTestClass()))
                                .thenComparing(found -> found.getTestClass().getName()));
    }

    private static Turn turn(Class<?> test) {
        if (test.isAnnotationPresent(RecordsAotCaches.class)) {
            return Turn.RECORDING;
        }
        boolean shares =
                Arrays.stream(test.getDeclaredFields())
                        .anyMatch(field -> field.getType() == SharedLab.class);
        return shares ? Turn.SHARING : Turn.OF_ITS_OWN;
    }
}
