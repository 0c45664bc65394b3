package io.pgbaton.operator.postgres;

import io.fabric8.kubernetes.api.model.Quantity;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters that follow {@code resources.memory}. Declared parameters take precedence, because
 * they are set with {@code ALTER SYSTEM}.
 */
public final class MemorySettings {

    private static final Pattern SIZE =
            Pattern.compile("\\s*(\\d+(?:\\.\\d*)?)\\s*([kMGT]?B)?\\s*");

    /**
     * The number of bytes in each unit, as a power of two. The default unit of {@code
     * shared_buffers} is a block.
     */
    private static final Map<String, Integer> UNITS =
            Map.of("B", 0, "kB", 10, "MB", 20, "GB", 30, "TB", 40);

    private static final int BLOCK = 13;

    private MemorySettings() {}

    /**
     * Returns the lines for postgresql.conf. Each autovacuum worker can use {@code
     * maintenance_work_mem}.
     */
    public static String file(Quantity memory) {
        long megabytes = megabytes(memory);
        return "shared_buffers = %dMB\neffective_cache_size = %dMB\nmaintenance_work_mem = %dMB\n"
                .formatted(megabytes / 4, threeQuarters(memory), Math.min(megabytes / 16, 1024));
    }

    /**
     * Checks a declared {@code shared_buffers}. A server starts with any size, and is killed only
     * when it has filled the buffers.
     *
     * @throws NotAccepted if it leaves too little memory for the sessions
     */
    public static void requireRoomForBuffers(String value, Quantity memory) {
        Matcher size = SIZE.matcher(value);
        if (!size.matches()) {
            throw NotAccepted.invalid(
                    "spec.parameters.shared_buffers", "write a size such as 256MB or 2GB");
        }
        int unit = size.group(2) == null ? BLOCK : Objects.requireNonNull(UNITS.get(size.group(2)));
        if (Math.scalb(Double.parseDouble(size.group(1)), unit - 20)
                > (double) threeQuarters(memory)) {
            throw NotAccepted.invalid(
                    "spec.parameters.shared_buffers",
                    "the nodes would run out of memory; set it to at most %dMB, or raise spec.resources.memory"
                            .formatted(threeQuarters(memory)));
        }
    }

    private static long threeQuarters(Quantity memory) {
        return megabytes(memory) * 3 / 4;
    }

    private static long megabytes(Quantity memory) {
        return memory.getNumericalAmount().longValue() >> 20;
    }
}
