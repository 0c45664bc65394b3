package io.pgbaton.coordinator.journal;

import static io.pgbaton.coordinator.journal.JournalFixture.CLUSTER;
import static io.pgbaton.coordinator.journal.JournalFixture.NOW;
import static io.pgbaton.coordinator.journal.JournalFixture.candidate;
import static io.pgbaton.coordinator.journal.JournalFixture.report;
import static io.pgbaton.coordinator.journal.JournalFixture.request;
import static io.pgbaton.coordinator.journal.JournalFixture.topology;
import static io.pgbaton.coordinator.journal.JournalFixture.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.StepGuard;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how the journal is started for a switchover that was requested, or was canceled in the
 * meantime.
 */
class JournalSwitchoverTest {

    private final JournalFixture fixture = new JournalFixture();
    private final MemoryStore store = fixture.store;
    private final JournalStore journalStore = fixture.journalStore;

    @Test
    void shouldBeginASwitchoverTogetherWithItsRequest() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        store.put(Key.switchover(CLUSTER), request());
        journalStore.load();

        // When
        Journal journal = Epochs.begin(journalStore, request(), report(), "to pg2", NOW);

        // Then
        assertThat(journal.epoch()).isEqualTo(new Epoch(4));
        assertThat(journal.kind()).isEqualTo(Journal.Kind.SWITCHOVER);
        assertThat(journal.phase()).isEqualTo(RecoveryPhase.PREPARING);
        assertThat(journal.oldPrimary()).isEqualTo("pg1");
        assertThat(store.value(Key.switchover(CLUSTER)))
                .isEqualTo(request().running(new Epoch(4), report()));
        assertThat(store.applied()).isEqualTo(1);
    }

    @Test
    void shouldBeginNothingForARequestThatWasCanceledMeanwhile() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        store.put(Key.switchover(CLUSTER), request());
        journalStore.load();
        store.put(
                Key.switchover(CLUSTER),
                request()
                        .endedWithoutChange(SwitchoverRequest.State.CANCELLED, "taken back", null));

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() -> Epochs.begin(journalStore, request(), report(), "to pg2", NOW));
        assertThat(store.value(Key.recovery(CLUSTER))).isNull();
    }

    @Test
    void shouldContinueAsAFailoverWhenASwitchoversCandidateIsAbandoned() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        store.put(Key.switchover(CLUSTER), request());
        journalStore.load();
        Journal chosen =
                journalStore.write(
                        Epochs.begin(journalStore, request(), report(), "to pg2", NOW)
                                .withPhase(RecoveryPhase.REVOKING)
                                .withCandidate(candidate(), Map.of()));

        // When
        Journal next = journalStore.succession().abandonAndBegin(chosen, NOW, List.of());

        // Then
        assertThat(next.kind()).isEqualTo(Journal.Kind.FAILOVER);
        assertThat(next.phase()).isEqualTo(RecoveryPhase.REVOKING);
    }

    @Test
    void shouldDetectASwitchoverRequest() {
        // Given
        journalStore.load();
        long revision = store.put(Key.switchover(CLUSTER), request()).revision();
        ClusterView view = view(null, new Versioned<>(request(), revision, revision));

        // When
        boolean before = journalStore.requests().isUpToDateWith(view);
        journalStore.load();

        // Then
        assertThat(before).isFalse();
        assertThat(journalStore.requests().isUpToDateWith(view)).isTrue();
        assertThat(journalStore.requests().switchover()).contains(request());
    }
}
