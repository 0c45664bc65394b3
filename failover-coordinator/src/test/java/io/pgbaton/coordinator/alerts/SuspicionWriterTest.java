package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a suspicion is removed from etcd when its cause ends, because the pools pause while it
 * exists.
 */
class SuspicionWriterTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final Topology topology = fixture.topology("pg1");

    /**
     * Counts down the lease checks. The check that brings it to zero fails because the lease is too
     * short.
     */
    private final AtomicInteger checksLeft = new AtomicInteger();

    private final SuspicionWriter writer =
            new SuspicionWriter(
                    fixture.context,
                    new JournalStore(
                            fixture.store,
                            "orders",
                            new LeaderGuard(Key.decider("orders"), fixture.journalStore.token()),
                            this::checkLease),
                    fixture.store.lease(Duration.ofHours(1)));

    private void checkLease(Duration step) {
        if (checksLeft.decrementAndGet() == 0) {
            throw new StepGuard.LeadershipLost("too short for a step");
        }
    }

    @AfterEach
    void close() {
        writer.close();
    }

    @Test
    void shouldRetryAFailedDeletion() {
        // Given
        suspect();
        await().until(this::suspected);
        checksLeft.set(1);

        // When
        answersAgain();
        await().until(() -> checksLeft.get() <= 0);

        // Then
        await().until(() -> {
            answersAgain();
            return !suspected();
        });
    }

    @Test
    void shouldDeleteASuspicionWhoseWriteGotNoResponse() {
        // Given
        fixture.store.fail(MemoryStore.Fault.ANSWER_LOST);
        checksLeft.set(2);
        suspect();
        await().until(() -> checksLeft.get() <= 0 && suspected());

        // When, Then
        await().until(() -> {
            answersAgain();
            return !suspected();
        });
    }

    /** Each write of the key would pause the pools again. */
    @Test
    void shouldWriteOnceForRefusalsThatAreReportedLateOrInTurn() {
        // Given
        int before = fixture.store.applied();
        refusedBy("a", "b");

        // When
        update(new Verdict.Inconclusive("no fresh observation"), Map.of());
        refusedBy("a");
        refusedBy("b");
        refusedBy("a", "b", "c");

        // Then
        await().until(() ->
                fixture.store
                        .get(Key.suspicion("orders"))
                        .filter(key -> key.value().vantages().contains("c"))
                        .isPresent());
        assertThat(fixture.store.applied() - before).isEqualTo(2);
    }

    private void suspect() {
        refusedBy("a");
    }

    private void refusedBy(String... vantages) {
        update(
                new Verdict.Suspected(List.of(vantages)),
                Stream.of(vantages)
                        .collect(Collectors.toMap(name -> name, _ -> DeciderFixture.NOW)));
    }

    private void answersAgain() {
        update(new Verdict.Healthy(), Map.of());
    }

    private void update(Verdict verdict, Map<String, Instant> refusing) {
        writer.update(
                topology, new Judgement(verdict, refusing, "", List.of(), false, false, Set.of()));
    }

    private boolean suspected() {
        return fixture.store.get(Key.suspicion("orders")).isPresent();
    }
}
