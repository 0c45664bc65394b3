package io.pgbaton.coordinator.journal;

import static io.pgbaton.coordinator.journal.JournalFixture.CLUSTER;
import static io.pgbaton.coordinator.journal.JournalFixture.NOW;
import static io.pgbaton.coordinator.journal.JournalFixture.candidate;
import static io.pgbaton.coordinator.journal.JournalFixture.topology;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.node.StepGuard;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests I1: only the decider changes etcd, and each change is applied at most once, even if its
 * response is lost.
 */
class JournalCommitTest {

    private final JournalFixture fixture = new JournalFixture();
    private final MemoryStore store = fixture.store;
    private final JournalStore journalStore = fixture.journalStore;

    @ParameterizedTest
    @EnumSource
    void shouldApplyAChangeOnceWhateverHappensToTheResponse(MemoryStore.Fault fault) {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        journalStore.load();
        store.fail(fault);

        // When
        Journal journal = fixture.begin();

        // Then
        assertThat(store.applied()).isEqualTo(1);
        assertThat(store.value(Key.recovery(CLUSTER))).isEqualTo(journal);
        assertThat(journalStore.openJournal()).contains(journal);
        assertThat(journalStore.epochs())
                .extracting(EpochRecord::epoch)
                .containsExactly(new Epoch(4));
    }

    @ParameterizedTest
    @EnumSource
    void shouldContinueAfterALostResponse(MemoryStore.Fault fault) {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        journalStore.load();
        store.fail(fault);
        Journal chosen = fixture.begin().withCandidate(candidate(), Map.of());

        // When
        journalStore.write(chosen);

        // Then
        assertThat(store.applied()).isEqualTo(2);
        assertThat(store.value(Key.recovery(CLUSTER))).isEqualTo(chosen);
    }

    @Test
    void shouldRetryTheReadBackWhileEtcdIsUnresponsive() {
        // Given
        journalStore.load();
        store.fail(MemoryStore.Fault.ANSWER_LOST);
        store.unreadable(2);

        // When
        Journal journal = fixture.begin();

        // Then
        assertThat(store.applied()).isEqualTo(1);
        assertThat(journalStore.openJournal()).contains(journal);
    }

    @Test
    void shouldStopWhenTheLeaseEndsWhileEtcdIsUnresponsive() {
        // Given
        journalStore.load();
        store.fail(MemoryStore.Fault.LOST);
        store.unreadable(Integer.MAX_VALUE);
        fixture.checksLeft = 2;

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class).isThrownBy(fixture::begin);
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldSendNothingWithoutALease() {
        // Given
        journalStore.load();
        fixture.checksLeft = 0;

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class).isThrownBy(fixture::begin);
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldEventuallyThrowIfNoWriteSucceeds() {
        // Given
        journalStore.load();
        store.fail(
                Collections.nCopies(20, MemoryStore.Fault.LOST).toArray(MemoryStore.Fault[]::new));

        // When, Then
        assertThatExceptionOfType(StoreUnavailable.class).isThrownBy(fixture::begin);
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldLoseTheLeadershipWhenTheFenceNoLongerHolds() {
        // Given
        journalStore.load();
        store.delete(Key.decider(CLUSTER));
        store.put(Key.decider(CLUSTER), new Member("c2", "c2:8082", NOW));

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(fixture::begin)
                .withMessageContaining("has changed in the meantime");
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldLoseTheLeadershipWhenAnotherWroteTheJournal() {
        // Given
        journalStore.load();
        Journal mine = fixture.begin();
        store.put(Key.recovery(CLUSTER), mine.takenOverBy(fixture.token + 100));

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() -> journalStore.write(mine.withCandidate(candidate(), Map.of())));
        assertThat(journalStore.openJournal()).contains(mine.takenOverBy(fixture.token + 100));
    }

    @Test
    void shouldDeleteOnlyExistingKeys() {
        // Given
        journalStore.load();

        // When
        journalStore.notices().writeSuspicion(null, 0);

        // Then
        assertThat(store.applied()).isZero();
    }

    @Test
    void shouldDetectACompletedDeletionWhoseResponseWasLost() {
        // Given
        journalStore.load();
        journalStore
                .notices()
                .writeSuspicion(new Suspicion(Epoch.FIRST, "pg1", NOW, List.of("a")), 0);
        store.fail(MemoryStore.Fault.ANSWER_LOST);

        // When
        journalStore.notices().writeSuspicion(null, 0);

        // Then
        assertThat(store.value(Key.suspicion(CLUSTER))).isNull();
        assertThat(store.applied()).isEqualTo(2);
    }

    @Test
    void shouldStillDeleteAfterAnUnansweredRead() {
        // Given
        journalStore.load();
        journalStore
                .notices()
                .writeSuspicion(new Suspicion(Epoch.FIRST, "pg1", NOW, List.of("a")), 0);
        store.unreadable(1);
        assertThatExceptionOfType(StoreUnavailable.class).isThrownBy(journalStore::load);

        // When
        journalStore.notices().writeSuspicion(null, 0);

        // Then
        assertThat(store.value(Key.suspicion(CLUSTER))).isNull();
    }
}
