package io.pgbaton.lab;

import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Orders the lab's test classes. Classes that use the {@link SharedLab} run last and consecutively,
 * because no other lab can run at the same time. Within each group, classes are sorted by name, so
 * every run has the same order.
 */
public final class LabOrder implements ClassOrderer {

    /** The order of the classes. */
    public static final Comparator<Class<?>> CLASSES =
            Comparator.<Class<?>, Boolean>comparing(LabOrder::sharesLab)
                    .thenComparing(Class::getName);

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparing(ClassDescriptor::getTestClass, CLASSES));
    }

    private static boolean sharesLab(Class<?> test) {
        return Arrays.stream(test.getDeclaredFields())
                .anyMatch(field -> field.getType() == SharedLab.class);
    }
}
