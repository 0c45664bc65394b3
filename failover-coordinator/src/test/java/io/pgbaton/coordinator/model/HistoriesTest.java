package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays long random histories, and reports a failure with its seed. {@code -Dmodel.seed} sets the
 * first seed, and {@code -Dmodel.histories} their number.
 */
@Tag("slow")
class HistoriesTest {

    private static final long SEED = Long.getLong("model.seed", 20261121L);
    private static final int HISTORIES = ModelDepth.histories(1_000, 100_000);
    private static final int MOVES = Integer.getInteger("model.moves", 200);
    private static final int THREADS = 2;

    private final AtomicLong next = new AtomicLong(SEED);
    private final AtomicInteger healed = new AtomicInteger();

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    @Test
    void shouldLoseNothingAndHeal() throws Exception {
        // Given
        List<Future<String>> players = new ArrayList<>();

        // When
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            for (int i = 0; i < THREADS; i++) {
                players.add(threads.submit(this::play));
            }
        }

        // Then
        for (Future<String> player : players) {
            assertThat(player.get()).isEmpty();
        }
        assertThat(healed).hasValue(HISTORIES);
    }

    /**
     * Plays histories until all have been played or one fails. Returns the failure's description,
     * or an empty string.
     */
    private String play() {
        List<World> starts = setups().stream().map(HistoriesTest::start).toList();
        for (long seed = next.getAndIncrement();
                seed - SEED < HISTORIES;
                seed = next.getAndIncrement()) {
            World start = starts.get((int) Math.floorMod(seed, starts.size()));
            ModelHistory.End end = ModelHistory.of(start, seed, MOVES);
            if (end.violation() != null || !end.serves()) {
                next.set(SEED + HISTORIES);
                return "-Dmodel.seed=%d: %s".formatted(seed, end.description());
            }
            healed.incrementAndGet();
            start.cluster.book.end();
        }
        return "";
    }

    private static List<WorldSetup> setups() {
        WorldSetup.Lag[] all = WorldSetup.Lag.values();
        return List.of(
                WorldSetup.of(3, 1).withEarlyFence().lagging(all),
                WorldSetup.of(4, 2).withEarlyFence().lagging(all),
                WorldSetup.of(4, 1).withEarlyFence().lagging(all),
                WorldSetup.of(4, 2).voters("v", "w").lagging(all),
                WorldSetup.of(3, 1).withEarlyFence().withConsumer().lagging(all),
                WorldSetup.of(4, 2).voters("v", "w").withConsumer().lagging(all),
                WorldSetup.of(3, 1).withEarlyFence().withLimits().lagging(all),
                WorldSetup.of(4, 2).withLimits().lagging(all),
                WorldSetup.of(3, 1).withEarlyFence().withCopies().lagging(all),
                WorldSetup.of(5, 2).withEarlyFence().withCopies().lagging(all));
    }

    private static World start(WorldSetup setup) {
        Budget budget =
                Budget.epochs(6)
                        .commits(8)
                        .kills(4)
                        .leases(4)
                        .drops(4)
                        .rules(3)
                        .switchovers(2)
                        .suspicions(2);
        return World.of(new Cluster(setup, TaskExecution.Cache.forgetful()), budget);
    }
}
