package io.pgbaton.coordinator.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that no acknowledged commit is lost, by a breadth-first search of every order of events in
 * small configurations ({@link SearchConfiguration}), as far as {@link ModelDepth} says.
 */
@Tag("slow")
class ExplorationTest {

    private static final int STATES = ModelDepth.states(10_000);

    private static final Map<SearchConfiguration, Future<Explorer.Found>> FOUND = new TreeMap<>();
    private static final ExecutorService BOTH_CORES = Executors.newFixedThreadPool(2);

    @BeforeAll
    static void explore() {
        QuietLogs.now();
        for (SearchConfiguration size : sizes()) {
            FOUND.put(size, BOTH_CORES.submit(() -> size.explored(STATES)));
        }
    }

    @AfterAll
    static void end() {
        BOTH_CORES.shutdownNow();
    }

    static List<SearchConfiguration> sizes() {
        return SearchConfiguration.ALL.stream().filter(ModelDepth::selects).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sizes")
    void shouldLoseNothing(SearchConfiguration size) throws Exception {
        // When
        Explorer.Found found = Objects.requireNonNull(FOUND.get(size)).get();

        // Then
        ModelDepth.assertSafe(size, found);
    }
}
