package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnsTest {

    private static final List<String> CLUSTERS =
            IntStream.rangeClosed(1, 25).mapToObj(n -> "c" + n).toList();

    private long now;
    private final Turns turns = new Turns(() -> now);

    @Test
    void shouldServeAllClustersWhileOnlyOneVantageIsSlow() {
        turns.recordSlow("a");
        turns.recordSlow("a");
        pass(Duration.ofSeconds(6));
        turns.recordSlow("b");

        assertThat(served(true)).isEqualTo(CLUSTERS);
        assertThat(turns.waiting()).isEmpty();
    }

    @Test
    void shouldServeTheNextFailoverAsSoonAsOneEnds() {
        overload();
        assertThat(served(true)).containsExactly("c1", "c2");

        turns.release("c1");

        assertThat(turns.waiting()).isEqualTo(CLUSTERS.subList(3, 25));
        assertThat(served(true)).containsExactly("c2", "c3");
    }

    @Test
    void shouldNotLetAFailoverWaitForRoutineWork() {
        overload();
        assertThat(served(false)).containsExactly("c1");

        assertThat(turns.claim("c25", true)).isTrue();
        assertThat(turns.waiting()).doesNotContain("c25");
    }

    @Test
    void shouldNeverDelayTheOnlyCluster() {
        for (int second = 0; second < 20; second++) {
            overload();
            assertThat(turns.claim("orders", second % 8 < 6)).isTrue();
            pass(Duration.ofSeconds(1));
        }
    }

    /** No cluster releases its turn here, as when its failover is blocked. */
    @ParameterizedTest
    @CsvSource({"true, 61", "false, 25"})
    void shouldServeEveryClusterDuringALastingOverload(boolean failing, int seconds) {
        Set<String> served = new HashSet<>();

        for (int second = 0; second < seconds; second++) {
            overload();
            List<String> together = served(failing);
            assertThat(together).hasSize(failing ? 2 : 1);
            served.addAll(together);
            pass(Duration.ofSeconds(1));
        }

        assertThat(served).containsExactlyInAnyOrderElementsOf(CLUSTERS);
    }

    @Test
    void shouldServeAllClustersThirtySecondsAfterAnOverload() {
        overload();
        pass(Duration.ofSeconds(30));
        assertThat(served(true)).hasSize(2);

        now++;

        assertThat(turns.waiting()).isEmpty();
        assertThat(served(true)).isEqualTo(CLUSTERS);
    }

    private void overload() {
        turns.recordSlow("a");
        turns.recordSlow("b");
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private List<String> served(boolean failing) {
        return CLUSTERS.stream().filter(cluster -> turns.claim(cluster, failing)).toList();
    }
}
