package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.Fragment;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.PoolState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class TwoConfiguratorsTest {

    /**
     * Both configurators receive the same sequence of declarations with different delays, and skip
     * some of them, as a feed may. However they interfere with each other, the pool must end up
     * unpaused on the latest epoch.
     */
    @RepeatedTest(20)
    void I7_shouldNeverLowerAnEpochAndEndOnTheNewest(RepetitionInfo repetition) throws Exception {
        // Given
        Random random = new Random(repetition.getCurrentRepetition());
        try (PoolFixture fixture = new PoolFixture(Duration.ofMillis(300))) {
            fixture.pgbouncer.jitter(1500);
            List<PoolDeclaration> history = history();
            // When
            List<Thread> feeds = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                PoolWorker worker = fixture.worker();
                long seed = random.nextLong();
                feeds.add(Thread.ofVirtual().start(() -> feed(worker, history, seed)));
            }
            for (Thread feed : feeds) {
                feed.join();
            }
            // Then
            await().pollInterval(Duration.ofMillis(10))
                    .untilAsserted(() -> {
                        assertThat(fixture.pgbouncer.loaded())
                                .isEqualTo(Map.of("orders", "10.0.0.1", "bills", "10.0.0.1"));
                        assertThat(fixture.pgbouncer.paused()).isEmpty();
                        assertThat(fixture.recorded()).isEqualTo(new Epoch(5));
                    });
            assertThat(written(fixture.pgbouncer)).isSorted();
            Set<Long> announced = new HashSet<>();
            assertThat(fixture.published(PoolApplied.class))
                    .allMatch(e -> announced.add(e.epoch()));
        }
    }

    @Test
    void shouldTakeOverASwitchoverFromAnIdleConfigurator() throws Exception {
        // Given
        try (PoolFixture fixture = new PoolFixture()) {
            PoolWorker first = fixture.serving();
            PoolWorker second = fixture.worker();
            second.declare(Declarations.of(1, "pg1").build());
            soon(() -> assertThat(second.state()).isEqualTo(new PoolState.Serving(new Epoch(1))));
            first.close();
            // When
            second.declare(Declarations.of(1, "pg1").switchover(2).build());
            soon(() -> assertThat(fixture.quiet).containsExactly(new Epoch(2)));
            second.declare(Declarations.of(2, "pg2").build());
            // Then
            soon(() -> assertThat(fixture.pgbouncer.loaded()).isEqualTo(PoolFixture.AT_2));
            soon(() -> assertThat(fixture.pgbouncer.paused()).isEmpty());
        }
    }

    private static List<Long> written(MemoryPgBouncer pgbouncer) {
        return pgbouncer.log().stream()
                .filter(line -> line.startsWith("write "))
                .map(line -> Fragment.header(line.substring(6)).orElseThrow().epoch().number())
                .toList();
    }

    private static void feed(PoolWorker worker, List<PoolDeclaration> history, long seed) {
        Random random = new Random(seed);
        try {
            for (int i = 0; i < history.size(); i++) {
                if (i == history.size() - 1 || random.nextInt(4) > 0) {
                    worker.declare(history.get(i));
                    Thread.sleep(random.nextInt(12));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<PoolDeclaration> history() {
        List<PoolDeclaration> history = new ArrayList<>();
        history.add(Declarations.of(1, "pg1").build());
        for (int epoch = 1; epoch < 5; epoch++) {
            String old = epoch % 2 == 1 ? "pg1" : "pg2";
            String next = epoch % 2 == 1 ? "pg2" : "pg1";
            Instant now = Instant.now();
            history.add(Declarations.of(epoch, old).suspicion(epoch, old, epoch, now).build());
            history.add(
                    Declarations.of(epoch, old)
                            .suspicion(epoch, old, epoch, now)
                            .journal(epoch + 1, RecoveryPhase.REVOKING)
                            .build());
            history.add(
                    Declarations.of(epoch, old)
                            .suspicion(epoch, old, epoch, now)
                            .journal(epoch + 1, RecoveryPhase.PROMOTING)
                            .build());
            history.add(
                    Declarations.of(epoch + 1, next)
                            .journal(epoch + 1, RecoveryPhase.SEALING)
                            .build());
            history.add(Declarations.of(epoch + 1, next).build());
        }
        return history;
    }
}
