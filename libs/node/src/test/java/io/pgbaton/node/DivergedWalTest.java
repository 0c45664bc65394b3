package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.operations.rejoin.Preparation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DivergedWalTest {

    private static final Lsn FORK = Lsn.parse("0/3000148");

    /** Records in the output format of pg_waldump 17. */
    private static final String DUMP =
            """
            rmgr: Heap        len (rec/tot):     59/   187, tx:        748, lsn: 0/03000148, prev 0/03000110, desc: INSERT off: 12, flags: 0x00, blkref #0: rel 1663/5/16391 blk 0 FPW
            rmgr: Transaction len (rec/tot):     34/    34, tx:        748, lsn: 0/03000208, prev 0/03000148, desc: COMMIT 2026-11-21 18:03:11.123456 UTC
            rmgr: Transaction len (rec/tot):     34/    34, tx:        749, lsn: 0/03000230, prev 0/03000208, desc: ABORT 2026-11-21 18:03:11.133456 UTC
            rmgr: Transaction len (rec/tot):     46/    46, tx:        750, lsn: 0/03000258, prev 0/03000230, desc: COMMIT_PREPARED 750: 2026-11-21 18:03:11.143456 UTC
            rmgr: XLOG        len (rec/tot):    114/   114, tx:          0, lsn: 0/03000288, prev 0/03000258, desc: CHECKPOINT_SHUTDOWN redo 0/3000288; tli 1; xid 0:751; COMMIT
            """;

    @Test
    void shouldCountTheCommitsAndFindTheEnd() {
        // When
        Rejoin.Lost lost = DivergedWal.count(1, FORK, DUMP.lines());

        // Then
        assertThat(lost).isEqualTo(new Rejoin.Lost(1, FORK, Lsn.parse("0/3000300"), 2));
        assertThat(lost.discardedBytes()).isEqualTo(0x300 - 0x148);
        assertThat(lost)
                .hasToString(
                        "2 transactions in 440 bytes, from 0/3000148 to 0/3000300 on timeline 1");
    }

    @Test
    void shouldCountNoLossIfTheWalEndsAtTheFork() {
        // When
        Rejoin.Lost lost = DivergedWal.count(1, FORK, Stream.empty());

        // Then
        assertThat(lost.discardedBytes()).isZero();
        assertThat(lost.transactions()).isZero();
    }

    /** The error messages are those of pg_waldump 17. */
    @Test
    void shouldDistinguishTheEndOfWalFromUnreadableWal() {
        // Given
        String end =
                "pg_waldump: error: error in WAL record at 0/15008C8: invalid record length at"
                        + " 0/1500940: expected at least 24, got 0";
        String nothing = "pg_waldump: error: could not find a valid record after 0/1900028";
        String unread =
                "pg_waldump: error: invalid WAL segment size in WAL file"
                        + " \"000000010000000000000005\" (0 bytes)";

        // Then
        assertThat(DivergedWal.isEndOfWal(end)).isTrue();
        assertThat(DivergedWal.isEndOfWal(nothing)).isTrue();
        assertThat(DivergedWal.isEndOfWal(unread)).isFalse();
    }

    @Test
    void shouldFindWhereTheSealedHistoryForkedFromATimeline() {
        // When
        List<Fork> forks = DivergedWal.forks(known(null, Samples.epochs()), new Epoch(2));
        Optional<Lsn> left = DivergedWal.endBeforeFork(1, forks);
        Optional<Lsn> never = DivergedWal.endBeforeFork(2, forks);

        // Then
        assertThat(left).contains(FORK);
        assertThat(never).isEmpty();
    }

    /** An abandoned candidate may have forked from the same timeline at another position. */
    @Test
    void shouldIgnoreAnEpochThatWasNotSealed() {
        // Given
        EpochRecord sealed = Samples.epochs().getLast();
        EpochRecord abandoned =
                new EpochRecord(
                        sealed.epoch(),
                        EpochRecord.Outcome.ABANDONED,
                        sealed.rule(),
                        sealed.journal(),
                        List.of());

        // When
        List<Fork> forks = DivergedWal.forks(known(null, List.of(abandoned)), new Epoch(3));

        // Then
        assertThat(forks).isEmpty();
    }

    /** H5: a node may have to follow a candidate before its epoch is sealed. */
    @Test
    void shouldConsiderTheFollowedEpochAlthoughItIsNotSealed() {
        // Given
        Journal open = Samples.journal(RecoveryPhase.SEALING);

        // When
        List<Fork> followed = DivergedWal.forks(known(open, List.of()), open.epoch());
        List<Fork> another = DivergedWal.forks(known(open, List.of()), Epoch.FIRST);

        // Then
        assertThat(DivergedWal.endBeforeFork(1, followed)).contains(FORK);
        assertThat(another).isEmpty();
    }

    private static Preparation.EtcdState known(
            @Nullable Journal journal, List<EpochRecord> epochs) {
        return new Preparation.EtcdState(null, journal, null, epochs);
    }
}
