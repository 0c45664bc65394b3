package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that no acknowledged commit is lost, by a breadth-first search of every order of events in
 * small configurations ({@link SearchConfiguration}). Each size gets its share of the time, plus
 * what earlier sizes did not use, and stops when that time is over. {@code -Dmodel.explore} sets
 * the total time in seconds, and {@code -Dmodel.size} selects the sizes by a prefix of their names.
 */
class ExplorationTest {

    private static final int SECONDS = Integer.getInteger("model.explore", 20);
    private static final String ONLY = System.getProperty("model.size", "");
    private static final int THREADS = 2;

    private static final Map<SearchConfiguration, Future<Explorer.Found>> FOUND = new TreeMap<>();
    private static final ExecutorService BOTH_CORES = Executors.newFixedThreadPool(THREADS);
    private static final AtomicInteger LEFT = new AtomicInteger();

    @BeforeAll
    static void explore() {
        QuietLogs.now();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        List<SearchConfiguration> sizes = sizes();
        LEFT.set(sizes.size());
        for (SearchConfiguration size : sizes) {
            FOUND.put(size, BOTH_CORES.submit(() -> size.explored(share(deadline))));
        }
    }

    @AfterAll
    static void end() {
        BOTH_CORES.shutdownNow();
    }

    /**
     * Returns the deadline for the next size, which gets as much time as each of the remaining
     * ones.
     */
    private static long share(long deadline) {
        int takenFirst = LEFT.getAndDecrement();
        long now = System.nanoTime();
        return now + (deadline - now) * Math.min(THREADS, takenFirst) / takenFirst;
    }

    static List<SearchConfiguration> sizes() {
        return SearchConfiguration.ALL.stream()
                .filter(size -> size.name().startsWith(ONLY))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sizes")
    void shouldLoseNothing(SearchConfiguration size) throws Exception {
        // When
        Explorer.Found found = Objects.requireNonNull(FOUND.get(size)).get();

        // Then
        System.out.println(size + ": " + found.told());
        assertThat(found.violation()).as(found.told()).isNull();
    }
}
