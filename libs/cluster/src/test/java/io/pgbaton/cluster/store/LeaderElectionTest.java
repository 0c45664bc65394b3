package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaderElectionTest {

    private static final Key<Member> KEY = Key.decider("orders");

    private final MemoryStore store = new MemoryStore();
    private final RecordingListener first = new RecordingListener();
    private final RecordingListener second = new RecordingListener();
    private final LeaderElection one = election("one", first);
    private final LeaderElection two = election("two", second);

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    @Test
    void shouldElectOneWithTheKeysCreateRevisionAsToken() {
        // When
        one.start();

        // Then
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        assertThat(first.elected.getFirst())
                .isEqualTo(new LeaderGuard(KEY, store.get(KEY).orElseThrow().createRevision()));
    }

    @Test
    void shouldElectTheOtherAtOnceWhenTheLeaseIsLost() {
        // Given
        one.start();
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        two.start();
        await().during(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(second.elected).isEmpty());

        // When
        store.away(true);
        store.leases().getFirst().lose();
        await().untilAsserted(() -> assertThat(first.lost).hasSize(1));
        one.close();
        store.away(false);

        // Then
        await().untilAsserted(() -> assertThat(second.elected).hasSize(1));
        assertThat(second.elected.getFirst().token())
                .isGreaterThan(first.elected.getFirst().token());
    }

    @Test
    void shouldLetAnotherBeElectedWhenClosed() {
        // Given
        one.start();
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        Duration never = Duration.ofHours(1);
        try (LeaderElection watching =
                new LeaderElection(
                        store, KEY, "two", "h:1", Duration.ofSeconds(2), never, second)) {
            watching.start();

            // When
            one.close();

            // Then: only the watch can have started the election
            assertThat(first.lost).hasSize(1);
            await().untilAsserted(() -> assertThat(second.elected).hasSize(1));
        }
    }

    @Test
    void shouldBeElectedWhenTheAnswerWasLostButTheKeyIsOurs() {
        // Given
        store.fail(MemoryStore.Fault.ANSWER_LOST);

        // When
        one.start();

        // Then
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        assertThat(store.leases()).hasSize(1);
        assertThat(first.elected.getFirst().token())
                .isEqualTo(store.get(KEY).orElseThrow().createRevision());
    }

    @Test
    void shouldTryAgainWithANewLeaseWhenTheRequestWasLost() {
        // Given
        store.fail(MemoryStore.Fault.LOST);

        // When
        one.start();

        // Then
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        assertThat(store.leases()).hasSize(2);
        assertThat(store.leases().getFirst().remaining()).isZero();
    }

    @Test
    void shouldEndTheTermWhenTheKeyIsGoneAndBeElectedAgain() {
        // Given
        one.start();
        await().untilAsserted(() -> assertThat(first.elected).hasSize(1));

        // When
        store.delete(KEY);

        // Then
        await().untilAsserted(() -> assertThat(first.elected).hasSize(2));
        assertThat(first.lost).hasSize(1);
    }

    @Test
    void shouldDetectAMissingLeaderEvenWithoutAWatch() {
        // Given
        store.put(KEY, new Member("x", "h:1", Instant.EPOCH));
        store.mute(true);
        Duration soon = Duration.ofMillis(20);
        try (LeaderElection unwatched =
                new LeaderElection(store, KEY, "two", "h:1", Duration.ofSeconds(2), soon, first)) {
            unwatched.start();

            // When
            store.delete(KEY);

            // Then
            await().untilAsserted(() -> assertThat(first.elected).hasSize(1));
        }
    }

    private LeaderElection election(String id, RecordingListener listener) {
        return new LeaderElection(store, "orders", id, "h:1", Duration.ofSeconds(2), listener);
    }

    private static final class RecordingListener implements LeaderElection.Listener {

        private final List<LeaderGuard> elected = new CopyOnWriteArrayList<>();
        private final List<Optional<LeaderGuard>> lost = new CopyOnWriteArrayList<>();

        @Override
        public void onElected(LeaderGuard leaderGuard, Lease lease) {
            assertThat(lease.remaining()).isPositive();
            elected.add(leaderGuard);
        }

        @Override
        public void onLost() {
            lost.add(Optional.of(elected.getLast()));
        }
    }
}
