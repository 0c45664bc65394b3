package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays long random histories with two sites. Takes the same options as {@link HistoriesTest}. */
@Tag("slow")
class SiteHistoriesTest {
    private static final long SEED = Long.getLong("model.seed", 20261225L);
    private static final int HISTORIES = ModelDepth.histories(60, 2_500);
    private static final int MOVES = Integer.getInteger("model.moves", 600);

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    @Test
    void I15_shouldLoseNoCommitAndHaveOneActiveSite() {
        // Given
        List<WorldSetup> setups =
                List.of(
                        WorldSetup.twoSites(2).withEarlyFence().lagging(WorldSetup.Lag.values()),
                        WorldSetup.twoSites(3).withEarlyFence().lagging(WorldSetup.Lag.values()),
                        WorldSetup.twoSites(3));
        List<Cluster> clusters =
                setups.stream()
                        .map(setup -> new Cluster(setup, TaskExecution.Cache.forgetful()))
                        .toList();
        Map<String, Integer> ends = new TreeMap<>();

        for (long seed = SEED; seed - SEED < HISTORIES; seed++) {
            Cluster cluster = clusters.get(Math.floorMod(seed, clusters.size()));

            // When
            ModelHistory.End end = ModelHistory.of(World.of(cluster, budget(seed)), seed, MOVES);

            // Then
            long played = seed;
            assertThat(end.violation() == null && (end.whole() || end.needsAPerson()))
                    .as(() -> "-Dmodel.seed=%d: %s".formatted(played, end.description()))
                    .isTrue();
            ends.merge(kind(end), 1, Integer::sum);
            cluster.book.end();
        }
        System.out.println("histories of two sites: " + ends);
    }

    /**
     * Returns a budget that varies with the seed. With few faults a site switchover gets far, and
     * with many the faults interact.
     */
    private static Budget budget(long seed) {
        int faults = 1 + Math.floorMod(seed / 3, 4);
        return Budget.epochs(7)
                .commits(12)
                .kills(faults)
                .leases(faults)
                .drops(faults)
                .switchovers(5)
                .suspicions(2);
    }

    private static String kind(ModelHistory.End end) {
        if (end.needsAPerson()) {
            return "the known dead end";
        }
        Wal log = end.world().nodes[end.world().primary()].log;
        long moves = log.epoch / 1000;
        boolean kept =
                end.trace().stream()
                        .anyMatch(move ->
                                move instanceof Move.Begin(Task task, int _)
                                        && task.what() == Task.What.KEEP);
        if (moves > 0) {
            return moves == 1 ? "moved" : "moved and back";
        }
        return kept ? "kept" : "stayed";
    }
}
