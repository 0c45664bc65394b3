package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.journal.Epochs;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests I13, 6: a node stays on the reclone list until it has been recloned, even after a later
 * epoch is sealed.
 */
class RecloneRecordTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final Epoch two = new Epoch(2);

    @Test
    void shouldListACandidateWhosePromotionIsAbandoned() {
        // Given
        Journal promoting = chosen();
        fixture.journalStore.write(promoting);

        // When
        new Recovery(fixture.context(new FakeNodes()), fixture.journalStore)
                .abandon(promoting, "r2 is lost");

        // Then
        assertThat(record(two).outcome()).isEqualTo(EpochRecord.Outcome.ABANDONED);
        assertThat(record(two).toReclone()).containsExactly("r2");
    }

    @Test
    void shouldNotListTheCandidateOnceItIsTheSealedPrimary() {
        // Given
        Journal promoting = fixture.journalStore.write(chosen());

        // When
        new Recovery(fixture.context, fixture.journalStore).abandon(promoting, "r2 was slow");

        // Then
        assertThat(fixture.journalStore.topology().orElseThrow().primary()).isEqualTo("r2");
        assertThat(record(two).outcome()).isEqualTo(EpochRecord.Outcome.ABANDONED);
        assertThat(record(two).toReclone()).isEmpty();
    }

    @Test
    void shouldStayListedUntilTheNodeIsOnTheHistoryOfALaterSealedEpoch() {
        // Given
        Journal promoting = fixture.journalStore.write(chosen());
        fixture.journalStore
                .succession()
                .abandonAndBegin(promoting, RecoveryFixture.NOW, List.of("r2", "r3"));
        QuorumRule rule = record(two).rule();

        // When
        fixture.journalStore.removeFromRecloneLists("r2");
        List<String> beforeTheSeal = record(two).toReclone();
        fixture.journalStore.write(sealed(3));
        List<String> afterTheSeal = record(two).toReclone();
        fixture.journalStore.removeFromRecloneLists("r2");
        fixture.journalStore.removeFromRecloneLists("r1");

        // Then
        assertThat(beforeTheSeal).containsExactly("r2", "r3");
        assertThat(afterTheSeal).containsExactly("r2", "r3");
        assertThat(record(two).toReclone()).containsExactly("r3");
        assertThat(rule).isNotNull();
        assertThat(record(two).rule()).isEqualTo(rule);
    }

    /**
     * H5: a voter that has more WAL than the candidate is rebuilt before the seal; all other
     * entries remain valid.
     */
    @Test
    void shouldKeepADivergedNodeListedAcrossTheSealUntilItFollows() {
        // Given
        Journal journal = fixture.journalStore.write(chosen());
        fixture.journalStore.markForReclone(two, List.of("r3"));
        journal = fixture.journalStore.write(journal.withPhase(RecoveryPhase.SEALING));

        // When
        fixture.journalStore.seal(
                sealed(2), journal.withPhase(RecoveryPhase.DONE), EpochRecord.Outcome.SEALED, null);
        List<String> afterTheSeal = record(two).toReclone();
        fixture.journalStore.removeFromRecloneLists("r3");

        // Then
        assertThat(afterTheSeal).containsExactly("r3");
        assertThat(record(two).toReclone()).isEmpty();
    }

    /**
     * H2: later recoveries must cover the commits that the re-adopted primary acknowledges from now
     * on.
     */
    @Test
    void shouldCountTheRuleOfAReadoptedPrimary() {
        // Given
        Journal begun = Epochs.begin(fixture.journalStore, "r1", "dead", RecoveryFixture.NOW);
        QuorumRule rule = new QuorumRule(two, "r1", new TreeSet<>(List.of("r2", "r3")), 1);

        // When
        Journal readopting = fixture.journalStore.readopt(begun, rule);
        fixture.journalStore
                .succession()
                .abandonAndBegin(readopting, RecoveryFixture.NOW, List.of());

        // Then
        assertThat(readopting.phase()).isEqualTo(RecoveryPhase.READOPTING);
        assertThat(record(two).outcome()).isEqualTo(EpochRecord.Outcome.ABANDONED);
        assertThat(record(two).rule()).isEqualTo(rule);
    }

    private Journal chosen() {
        Journal begun = Epochs.begin(fixture.journalStore, "r1", "dead", RecoveryFixture.NOW);
        QuorumRule rule = new QuorumRule(begun.epoch(), "r2", new TreeSet<>(List.of("r3")), 1);
        return begun.withCandidate(
                new Journal.Candidate("r2", rule, new Fork(1, Lsn.parse("0/3000000"), null)),
                Map.of());
    }

    private static Topology sealed(long epoch) {
        QuorumRule rule = new QuorumRule(new Epoch(epoch), "r3", new TreeSet<>(List.of("r1")), 1);
        return new Topology(new Epoch(epoch), "r3", rule, null, 3, RecoveryFixture.NOW, "failover");
    }

    private EpochRecord record(Epoch epoch) {
        return fixture.journalStore.epochs().stream()
                .filter(record -> record.epoch().equals(epoch))
                .findFirst()
                .orElseThrow();
    }
}
