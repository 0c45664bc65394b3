package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PreparationTest {

    private final List<EpochRecord> epochs = new ArrayList<>();

    @Test
    void shouldStartThePrimaryAsItIs() {
        // When
        Preparation preparation = of("pg2", topology(4, "pg2"), null, new Epoch(4), false);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    @Test
    void shouldStartAStandbyAsItIs() {
        // When
        Preparation preparation = of("pg3", topology(4, "pg2"), open(5), new Epoch(3), true);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    @Test
    void shouldStartBeforeAdoption() {
        // When
        Preparation preparation = of("pg1", null, null, Epoch.NONE, false);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    @Test
    void shouldMakeAnOldPrimaryFollow() {
        // When
        Preparation preparation = of("pg1", topology(4, "pg2"), null, new Epoch(4), false);

        // Then
        assertThat(preparation)
                .isEqualTo(new Preparation.BecomeStandby("pg2", new Epoch(4), false));
    }

    @Test
    void shouldLetAnOldPrimaryWaitWhileAJournalIsOpen() {
        // When
        Preparation preparation = of("pg1", topology(4, "pg2"), open(5), new Epoch(4), false);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.Wait.class);
    }

    @Test
    void shouldStartTheCandidateOfAnOpenJournal() {
        // Given
        Journal chosen =
                open(5).withCandidate(
                                new Journal.Candidate(
                                        "pg3", rule(5, "pg3"), new Fork(1, new Lsn(1000), null)),
                                Map.of());

        // When
        Preparation preparation = of("pg3", topology(4, "pg2"), chosen, new Epoch(5), false);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    @Test
    void shouldKnowTheWalPositionOfACandidateStillPromisedToItsEpoch() {
        // Given
        Fork fork = new Fork(1, new Lsn(1000), null);
        Journal chosen =
                open(5).withCandidate(new Journal.Candidate("pg3", rule(5, "pg3"), fork), Map.of());
        Topology topology = topology(4, "pg2");
        Preparation.EtcdState open = new Preparation.EtcdState(topology, chosen, null, List.of());
        EpochRecord abandoned =
                new EpochRecord(
                        new Epoch(5),
                        EpochRecord.Outcome.ABANDONED,
                        rule(5, "pg3"),
                        chosen,
                        List.of());
        Preparation.EtcdState later =
                new Preparation.EtcdState(
                        topology,
                        open(6),
                        null,
                        List.of(abandoned, record(4, "pg2", EpochRecord.Outcome.SEALED)));

        // When, Then
        for (Preparation.EtcdState known : List.of(open, later)) {
            assertThat(known.forkWhenChosen("pg3", new Promise(new Epoch(5), 9))).contains(fork);
            assertThat(known.forkWhenChosen("pg3", new Promise(new Epoch(6), 9))).isEmpty();
            assertThat(known.forkWhenChosen("pg1", new Promise(new Epoch(5), 9))).isEmpty();
        }
    }

    /** A sealed primary must start without running external programs, which may be missing. */
    @Test
    void shouldNotTreatASealedPrimaryAsPossiblyUnpromoted() {
        // Given
        Fork fork = new Fork(1, new Lsn(1000), null);
        Journal done =
                open(5).withCandidate(new Journal.Candidate("pg3", rule(5, "pg3"), fork), Map.of())
                        .withPhase(RecoveryPhase.SEALING)
                        .withPhase(RecoveryPhase.DONE);
        EpochRecord sealed =
                new EpochRecord(
                        new Epoch(5), EpochRecord.Outcome.SEALED, rule(5, "pg3"), done, List.of());

        // When
        Preparation.EtcdState known =
                new Preparation.EtcdState(topology(5, "pg3"), done, null, List.of(sealed));

        // Then
        assertThat(known.forkWhenChosen("pg3", new Promise(new Epoch(5), 9))).isEmpty();
    }

    @Test
    void shouldIgnoreAFinishedJournal() {
        // When
        Preparation preparation =
                of(
                        "pg1",
                        topology(4, "pg2"),
                        open(5).withPhase(RecoveryPhase.READOPTING).withPhase(RecoveryPhase.DONE),
                        new Epoch(4),
                        false);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.BecomeStandby.class);
    }

    @Test
    void shouldRequireARecloneOfANodePromotedInAnAbandonedEpoch() {
        // Given
        epochs.add(record(2, "pg1", EpochRecord.Outcome.SEALED));
        epochs.add(record(3, "pg1", EpochRecord.Outcome.ABANDONED));
        epochs.add(record(4, "pg2", EpochRecord.Outcome.SEALED));

        // When
        Preparation preparation = of("pg1", topology(4, "pg2"), null, new Epoch(4), false);

        // Then
        assertThat(preparation).isEqualTo(new Preparation.BecomeStandby("pg2", new Epoch(4), true));
    }

    @Test
    void shouldRewindANodeThatWasSealedAfterItWasCloned() {
        // Given
        epochs.add(record(3, "pg1", EpochRecord.Outcome.ABANDONED));
        epochs.add(record(5, "pg1", EpochRecord.Outcome.SEALED));
        epochs.add(record(6, "pg2", EpochRecord.Outcome.SEALED));

        // When
        Preparation preparation = of("pg1", topology(6, "pg2"), null, new Epoch(6), false);

        // Then
        assertThat(preparation)
                .isEqualTo(new Preparation.BecomeStandby("pg2", new Epoch(6), false));
    }

    /**
     * I13, 6: a node that would start as a standby is re-cloned too, because it followed an
     * abandoned candidate.
     */
    @Test
    void shouldRequireARecloneOfAStandbyListedInAnEpochRecord() {
        // Given
        epochs.add(abandoned(3, "pg2", "pg3"));

        // When
        Preparation preparation = of("pg3", topology(4, "pg1"), null, new Epoch(4), true);

        // Then
        assertThat(preparation).isEqualTo(new Preparation.BecomeStandby("pg1", new Epoch(4), true));
    }

    @Test
    void shouldRequireARecloneOfAnOldPrimaryListedInAnEpochRecord() {
        // Given
        epochs.add(record(4, "pg3", EpochRecord.Outcome.SEALED));
        epochs.add(abandoned(5, "pg2", "pg3"));

        // When
        Preparation preparation = of("pg3", topology(6, "pg1"), null, new Epoch(5), false);

        // Then
        assertThat(preparation).isEqualTo(new Preparation.BecomeStandby("pg1", new Epoch(6), true));
    }

    /** The node never promised that epoch, so it never followed that epoch's candidate. */
    @Test
    void shouldIgnoreTheRecordOfAnEpochThatTheNodeNeverPromised() {
        // Given
        epochs.add(abandoned(3, "pg2", "pg3"));

        // When
        Preparation preparation = of("pg3", topology(4, "pg1"), null, new Epoch(2), true);

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    /** The standby's data may be needed until a later epoch is sealed. */
    @Test
    void shouldStartAListedStandbyUnchangedWhileAJournalIsOpenOrNoLaterEpochIsSealed() {
        // Given
        epochs.add(abandoned(3, "pg2", "pg3"));

        // When
        Preparation open = of("pg3", topology(4, "pg1"), open(5), new Epoch(4), true);
        Preparation unsealed = of("pg3", topology(2, "pg1"), null, new Epoch(3), true);

        // Then
        assertThat(List.of(open, unsealed)).hasOnlyElementsOfType(Preparation.StartUnchanged.class);
    }

    @Test
    void shouldNotReplaceTheDataOfAStandbyWithoutBeingAllowedTo() {
        // Given
        epochs.add(abandoned(3, "pg2", "pg3"));

        // When
        Preparation preparation =
                Preparation.of(
                        new Preparation.Node("pg3", new Promise(new Epoch(4), 7), true, false),
                        new Preparation.EtcdState(topology(4, "pg1"), null, null, epochs));

        // Then
        assertThat(preparation).isInstanceOf(Preparation.StartUnchanged.class);
    }

    /** Covers V1, and that only the sealed primary starts as a primary once there is an epoch. */
    @Test
    void shouldNeverFollowAnEpochBelowThePromise() {
        // Given
        for (int sealed = 1; sealed <= 5; sealed++) {
            for (int promised = 0; promised <= 6; promised++) {
                for (int journal = 0; journal <= 6; journal++) {
                    // When, Then
                    check(sealed, promised, journal, "pg1");
                    check(sealed, promised, journal, "pg2");
                }
            }
        }
    }

    private void check(int sealed, int promised, int journal, String primary) {
        Preparation preparation =
                of(
                        "pg1",
                        topology(sealed, primary),
                        journal == 0 ? null : open(journal),
                        new Epoch(promised),
                        false);
        switch (preparation) {
            case Preparation.BecomeStandby follow -> {
                assertThat(follow.epoch().number()).isGreaterThanOrEqualTo(promised);
                assertThat(follow.epoch()).isEqualTo(new Epoch(sealed));
                assertThat(journal).isLessThanOrEqualTo(sealed);
            }
            case Preparation.StartUnchanged start -> assertThat(primary).isEqualTo("pg1");
            case Preparation.Wait wait ->
                    assertThat(journal > sealed || promised > sealed).isTrue();
        }
    }

    private Preparation of(
            String node,
            @Nullable Topology topology,
            @Nullable Journal journal,
            Epoch promised,
            boolean standby) {
        return Preparation.of(
                new Preparation.Node(node, new Promise(promised, 7), standby, true),
                new Preparation.EtcdState(topology, journal, null, epochs));
    }

    private static Topology topology(long epoch, String primary) {
        return new Topology(
                new Epoch(epoch), primary, rule(epoch, primary), null, 1, Instant.EPOCH, "test");
    }

    private static Journal open(long epoch) {
        return Journal.begin(
                new Epoch(epoch), 1, Journal.Kind.FAILOVER, "pg2", "dead", Instant.EPOCH);
    }

    private static QuorumRule rule(long epoch, String primary) {
        return new QuorumRule(new Epoch(epoch), primary, new TreeSet<>(List.of("other")), 1);
    }

    private static EpochRecord abandoned(long epoch, String... toReclone) {
        return new EpochRecord(
                new Epoch(epoch),
                EpochRecord.Outcome.ABANDONED,
                rule(epoch, toReclone[0]),
                null,
                List.of(toReclone));
    }

    private static EpochRecord record(long epoch, String primary, EpochRecord.Outcome outcome) {
        return new EpochRecord(new Epoch(epoch), outcome, rule(epoch, primary), null, List.of());
    }
}
