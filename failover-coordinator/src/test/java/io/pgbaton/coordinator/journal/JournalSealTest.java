package io.pgbaton.coordinator.journal;

import static io.pgbaton.coordinator.journal.JournalFixture.CLUSTER;
import static io.pgbaton.coordinator.journal.JournalFixture.NOW;
import static io.pgbaton.coordinator.journal.JournalFixture.candidate;
import static io.pgbaton.coordinator.journal.JournalFixture.done;
import static io.pgbaton.coordinator.journal.JournalFixture.hold;
import static io.pgbaton.coordinator.journal.JournalFixture.record;
import static io.pgbaton.coordinator.journal.JournalFixture.topology;
import static io.pgbaton.coordinator.journal.JournalFixture.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.StepGuard;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the seal is one transaction, and does not shorten an operator's hold. */
class JournalSealTest {

    private final JournalFixture fixture = new JournalFixture();
    private final MemoryStore store = fixture.store;
    private final JournalStore journalStore = fixture.journalStore;

    @Test
    void shouldSealAtomically() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        journalStore.load();
        Journal done = done(fixture.begin());
        Hold hold = hold(Hold.Kind.AFTER_FAILOVER, NOW.plusSeconds(900));
        int before = store.applied();

        // When
        journalStore.seal(topology(4), done, EpochRecord.Outcome.SEALED, hold);

        // Then
        assertThat(store.applied()).isEqualTo(before + 1);
        assertThat(journalStore.topology()).contains(topology(4));
        assertThat(journalStore.openJournal()).isEmpty();
        assertThat(journalStore.requests().hold()).contains(hold);
        assertThat(store.value(Key.epoch(CLUSTER, new Epoch(4))))
                .isEqualTo(record(4, EpochRecord.Outcome.SEALED, candidate().rule(), done));
    }

    @Test
    void shouldSealWithoutAHold() {
        // Given
        journalStore.load();
        Journal done = done(fixture.begin());

        // When
        journalStore.seal(topology(1), done, EpochRecord.Outcome.READOPTED, null);

        // Then
        assertThat(journalStore.requests().hold()).isEmpty();
        assertThat(journalStore.epochs().getFirst().outcome())
                .isEqualTo(EpochRecord.Outcome.READOPTED);
    }

    /** Operators also write the hold, so the seal must not rely on an earlier read of it. */
    @Test
    void shouldNotSealOverAHoldThatAnOperatorChangedMeanwhile() {
        // Given
        journalStore.load();
        Journal done = done(fixture.begin());
        Hold theirs = hold(Hold.Kind.OPERATOR, NOW.plusSeconds(1));
        store.put(Key.hold(CLUSTER), theirs);
        Hold ours = hold(Hold.Kind.AFTER_FAILOVER, NOW.plusSeconds(900));

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() ->
                        journalStore.seal(topology(1), done, EpochRecord.Outcome.SEALED, ours));
        assertThat(journalStore.topology()).isEmpty();
        assertThat(journalStore.requests().hold()).contains(theirs);
    }

    @Test
    void shouldSealOnceItKnowsTheChangedHold() {
        // Given
        journalStore.load();
        Journal done = done(fixture.begin());
        store.put(Key.hold(CLUSTER), hold(Hold.Kind.OPERATOR, NOW.plusSeconds(1)));
        journalStore.load();
        Hold ours = hold(Hold.Kind.AFTER_FAILOVER, NOW.plusSeconds(900));

        // When
        journalStore.seal(topology(1), done, EpochRecord.Outcome.SEALED, ours);

        // Then
        assertThat(journalStore.requests().hold()).contains(ours);
    }

    @Test
    void shouldKeepAnOperatorsIndefiniteHold() {
        // Given
        Hold theirs = hold(Hold.Kind.OPERATOR, null);
        store.put(Key.hold(CLUSTER), theirs);
        journalStore.load();
        Journal done = done(fixture.begin());

        // When
        sealWithAHoldOf15Minutes(done);

        // Then
        assertThat(store.value(Key.hold(CLUSTER))).isEqualTo(theirs);
        assertThat(journalStore.topology()).contains(topology(1));
    }

    @Test
    void shouldKeepAnOperatorsLongerHold() {
        // Given
        Hold theirs = hold(Hold.Kind.OPERATOR, NOW.plusSeconds(901));
        store.put(Key.hold(CLUSTER), theirs);
        journalStore.load();
        Journal done = done(fixture.begin());

        // When
        sealWithAHoldOf15Minutes(done);

        // Then
        assertThat(store.value(Key.hold(CLUSTER))).isEqualTo(theirs);
    }

    @Test
    void shouldReplaceAShorterHoldWithAnIndefiniteOne() {
        // Given
        store.put(Key.hold(CLUSTER), hold(Hold.Kind.OPERATOR, NOW.plusSeconds(901)));
        journalStore.load();
        Journal done = done(fixture.begin());
        Hold ours = hold(Hold.Kind.AFTER_FAILOVER, null);

        // When
        journalStore.seal(topology(1), done, EpochRecord.Outcome.SEALED, ours);

        // Then
        assertThat(store.value(Key.hold(CLUSTER))).isEqualTo(ours);
    }

    @Test
    void shouldDetectWhetherAnOperatorChangedTheHold() {
        // Given
        Hold hold = hold(Hold.Kind.OPERATOR, null);
        boolean without = journalStore.requests().isUpToDateWith(view(null, null));
        long revision = store.put(Key.hold(CLUSTER), hold).revision();
        boolean unread =
                journalStore
                        .requests()
                        .isUpToDateWith(view(new Versioned<>(hold, revision, revision), null));
        journalStore.load();

        // When
        boolean read =
                journalStore
                        .requests()
                        .isUpToDateWith(view(new Versioned<>(hold, revision, revision), null));

        // Then
        assertThat(List.of(without, unread, read)).containsExactly(true, false, true);
        assertThat(journalStore.requests().isUpToDateWith(view(null, null))).isFalse();
        assertThat(
                        journalStore
                                .requests()
                                .isUpToDateWith(
                                        view(new Versioned<>(hold, revision, revision + 1), null)))
                .isFalse();
        assertThat(
                        journalStore
                                .requests()
                                .isUpToDateWith(
                                        view(new Versioned<>(hold, revision, revision - 1), null)))
                .isTrue();
    }

    private void sealWithAHoldOf15Minutes(Journal done) {
        Hold hold = hold(Hold.Kind.AFTER_FAILOVER, NOW.plusSeconds(900));
        journalStore.seal(topology(1), done, EpochRecord.Outcome.SEALED, hold);
    }
}
