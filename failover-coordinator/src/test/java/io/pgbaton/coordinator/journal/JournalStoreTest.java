package io.pgbaton.coordinator.journal;

import static io.pgbaton.coordinator.journal.JournalFixture.CLUSTER;
import static io.pgbaton.coordinator.journal.JournalFixture.NOW;
import static io.pgbaton.coordinator.journal.JournalFixture.candidate;
import static io.pgbaton.coordinator.journal.JournalFixture.record;
import static io.pgbaton.coordinator.journal.JournalFixture.topology;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.StepGuard;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how epochs are started, abandoned, taken over by another decider, and recorded in etcd. */
class JournalStoreTest {

    private final JournalFixture fixture = new JournalFixture();
    private final MemoryStore store = fixture.store;
    private final JournalStore journalStore = fixture.journalStore;

    @Test
    void shouldBeginAboveTheSealedEpoch() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        journalStore.load();

        // When
        Journal journal = fixture.begin();

        // Then
        assertThat(journal.epoch()).isEqualTo(new Epoch(4));
        assertThat(journal.token()).isEqualTo(fixture.token);
        assertThat(store.value(Key.recovery(CLUSTER))).isEqualTo(journal);
        assertThat(store.value(Key.epoch(CLUSTER, new Epoch(4))))
                .isEqualTo(record(4, EpochRecord.Outcome.BEGUN, null, null));
    }

    /** The caller's copy of the journal may be older than the one in etcd. */
    @Test
    void shouldRefuseAPhaseThatMayNotFollowTheOneInEtcd() {
        // Given
        journalStore.load();
        Journal revoking = fixture.begin();
        journalStore.write(revoking.withPhase(RecoveryPhase.READOPTING));

        // Then
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> journalStore.write(revoking.withCandidate(candidate(), Map.of())))
                .withMessageContaining("PROMOTING cannot follow READOPTING");
    }

    @Test
    void shouldBeginWithTheFirstEpochIfNoneIsRecorded() {
        // Given
        journalStore.load();

        // When
        Journal journal = fixture.begin();

        // Then
        assertThat(journal.epoch()).isEqualTo(Epoch.FIRST);
    }

    /** An abandoned epoch stays in etcd, and its number is never reused. */
    @Property
    void shouldBeginAboveAllRecordedEpochs(
            @ForAll @Size(max = 6) List<@IntRange(min = 1, max = 2000) Integer> epochs) {
        // Given
        MemoryStore other = new MemoryStore();
        long revision =
                other.put(Key.decider(CLUSTER), new Member("c1", "c1:8082", NOW)).revision();
        other.put(Key.topology(CLUSTER), topology(7));
        epochs.forEach(e ->
                other.put(
                        Key.epoch(CLUSTER, new Epoch(e)),
                        record(e, EpochRecord.Outcome.ABANDONED, null, null)));
        JournalStore fresh =
                new JournalStore(
                        other,
                        CLUSTER,
                        new LeaderGuard(Key.decider(CLUSTER), revision),
                        step -> {});
        fresh.load();

        // When
        Journal journal = Epochs.begin(fresh, "pg1", "dead", NOW);

        // Then
        assertThat(journal.epoch()).isGreaterThan(new Epoch(7));
        assertThat(epochs).allMatch(e -> journal.epoch().number() > e);
    }

    @Test
    void shouldTakeOverAnOpenJournal() {
        // Given
        Journal foreign = Journal.begin(new Epoch(4), 3, Journal.Kind.FAILOVER, "pg1", "dead", NOW);
        store.put(Key.recovery(CLUSTER), foreign);
        journalStore.load();

        // When
        Journal taken = journalStore.takeOver(foreign);

        // Then
        assertThat(taken).isEqualTo(foreign.takenOverBy(fixture.token));
        assertThat(store.value(Key.recovery(CLUSTER))).isEqualTo(taken);
    }

    @Test
    void shouldNotWriteWhenTakingOverItsOwnJournal() {
        // Given
        journalStore.load();
        Journal mine = fixture.begin();

        // When
        Journal taken = journalStore.takeOver(mine);

        // Then
        assertThat(taken).isSameAs(mine);
        assertThat(store.applied()).isEqualTo(1);
    }

    /**
     * The fix for V7 relies on these records: the candidate's rule must be stored before the
     * candidate is armed.
     */
    @Test
    void shouldRecordTheCandidatesRuleWhenTheCandidateIsChosen() {
        // Given
        journalStore.load();
        Journal chosen = fixture.begin().withCandidate(candidate(), Map.of());

        // When
        journalStore.write(chosen);

        // Then
        assertThat(store.value(Key.epoch(CLUSTER, Epoch.FIRST)))
                .isEqualTo(record(1, EpochRecord.Outcome.BEGUN, candidate().rule(), null));
    }

    @Test
    void shouldKeepTheRecordedRuleAcrossPhases() {
        // Given
        journalStore.load();
        Journal chosen = journalStore.write(fixture.begin().withCandidate(candidate(), Map.of()));

        // When
        journalStore.write(chosen);

        // Then
        assertThat(journalStore.epochs())
                .containsExactly(record(1, EpochRecord.Outcome.BEGUN, candidate().rule(), null));
        assertThat(journalStore.openJournal()).contains(chosen);
    }

    @Test
    void shouldKeepTheRuleAndTheJournalOfAnAbandonedEpoch() {
        // Given
        journalStore.load();
        Journal abandoned =
                journalStore
                        .write(fixture.begin().withCandidate(candidate(), Map.of()))
                        .withPhase(RecoveryPhase.ABANDONED);

        // When
        journalStore.write(abandoned);

        // Then
        assertThat(journalStore.openJournal()).isEmpty();
        assertThat(store.value(Key.epoch(CLUSTER, Epoch.FIRST)))
                .isEqualTo(record(1, EpochRecord.Outcome.ABANDONED, candidate().rule(), abandoned));
    }

    /** I14: a journal must be open at every moment, or a fenced primary could be left behind. */
    @ParameterizedTest
    @EnumSource
    void shouldAbandonAnEpochAndOpenTheNextAtomically(MemoryStore.Fault fault) {
        // Given
        journalStore.load();
        Journal chosen = journalStore.write(fixture.begin().withCandidate(candidate(), Map.of()));
        store.fail(fault);

        // When
        Journal next =
                journalStore.succession().abandonAndBegin(chosen, NOW.plusSeconds(9), List.of());

        // Then
        assertThat(store.applied()).isEqualTo(3);
        assertThat(next)
                .isEqualTo(
                        Journal.begin(
                                new Epoch(2),
                                fixture.token,
                                Journal.Kind.FAILOVER,
                                "pg1",
                                "dead",
                                NOW.plusSeconds(9)));
        assertThat(journalStore.openJournal()).contains(next);
        assertThat(journalStore.epochs())
                .containsExactly(
                        record(
                                1,
                                EpochRecord.Outcome.ABANDONED,
                                candidate().rule(),
                                chosen.abandoned(NOW.plusSeconds(9))),
                        record(2, EpochRecord.Outcome.BEGUN, null, null));
    }

    @Test
    void shouldRecordAReadoption() {
        // Given
        journalStore.load();
        Journal readopting = fixture.begin().withPhase(RecoveryPhase.READOPTING);

        // When
        journalStore.write(readopting);

        // Then
        assertThat(journalStore.openJournal()).contains(readopting);
        assertThat(store.value(Key.epoch(CLUSTER, Epoch.FIRST)))
                .isEqualTo(record(1, EpochRecord.Outcome.BEGUN, null, null));
    }

    @Test
    void shouldWriteAPendingRule() {
        // Given
        store.put(Key.topology(CLUSTER), topology(3));
        journalStore.load();

        // When
        journalStore.write(topology(3).withPending(candidate().rule()));

        // Then
        assertThat(store.value(Key.topology(CLUSTER)))
                .isEqualTo(topology(3).withPending(candidate().rule()));
    }

    @Test
    void shouldRecordAFirstEpochOnAdoption() {
        // Given
        journalStore.load();

        // When
        journalStore.adopt(topology(1));

        // Then
        assertThat(journalStore.topology()).contains(topology(1));
        assertThat(journalStore.epochs())
                .containsExactly(record(1, EpochRecord.Outcome.SEALED, topology(1).rule(), null));
    }

    @Test
    void shouldNotAdoptAClusterThatAnotherDeciderAdopted() {
        // Given
        journalStore.load();
        store.put(Key.topology(CLUSTER), topology(2));

        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() -> journalStore.adopt(topology(1)));
        assertThat(store.value(Key.topology(CLUSTER))).isEqualTo(topology(2));
    }

    @Test
    void shouldWriteAndDeleteTheRefusal() {
        // Given
        journalStore.load();
        Refusal refusal = new Refusal(Epoch.FIRST, "on-hold", "held", Map.of(), NOW);
        journalStore.notices().refusal(refusal);

        // When
        journalStore.notices().refusal(null);

        // Then
        assertThat(store.value(Key.refusal(CLUSTER))).isNull();
        assertThat(store.applied()).isEqualTo(2);
    }
}
