package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.Epochs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how a recovery is resumed once it has a candidate (I10). r2 was chosen with complete
 * records up to 0/2FFFFF0, and a torn record up to 0/3000000.
 */
class PromoteAndSealTest {

    private final RecoveryFixture fixture = new RecoveryFixture();

    @ParameterizedTest
    @CsvSource({
        "0/3000000, 0/3000000",
        "0/3000000, 0/2FFFFF0",
        "0/2FFFFF0, 0/2FFFFF0",
        "0/3000400, 0/3000400"
    })
    void shouldPromoteACandidateThatStillReachesTheFork(String received, String replayed) {
        // Given
        fixture.r2.received = received;
        fixture.r2.replayed = replayed;
        Journal open = promoting();

        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Sealed.class,
                        end -> assertThat(end.topology().primary()).isEqualTo("r2"));
        assertThat(fixture.r2.standby).isFalse();
    }

    /**
     * The candidate's data was replaced with older data, or with that of a node on another
     * timeline.
     */
    @ParameterizedTest
    @CsvSource({"1, 0/2FFFFEF", "2, 0/3000000"})
    void shouldNotPromoteACandidateWhoseDataChangedSinceItWasChosen(int timeline, String end) {
        // Given
        fixture.r2.timeline = timeline;
        fixture.r2.received = end;
        fixture.r2.replayed = end;
        Journal open = promoting();

        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Open.class,
                        refused -> {
                            assertThat(refused.veto()).isEqualTo(Veto.CANDIDATE_LOST);
                            assertThat(refused.nodes().get("r2"))
                                    .contains("was chosen with WAL up to 0/3000000");
                        });
        assertThat(fixture.r2.standby).isTrue();
        assertThat(fixture.journalStore.openJournal()).isPresent();
    }

    @Test
    void shouldContinueWithACandidateThatWasPromotedFromTheFork() {
        // Given
        promoted("0/2FFFFF0");
        Journal open = promoting();

        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.r3.files.get("primary_conninfo")).contains("r2.invalid");
    }

    /**
     * Standbys may already follow the candidate, and would acknowledge commits under the new rule
     * at once, so that rule must already count.
     */
    @Test
    void I3_shouldJournalSealingBeforeAPromotedCandidateIsArmed() {
        // Given
        promoted("0/2FFFFF0");
        List<RecoveryPhase> phases = new ArrayList<>();
        RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);
        dialer.instead(s -> {
            if (s.is("r2", "alter system set synchronous_standby_names")) {
                fixture.journalStore.openJournal().map(Journal::phase).ifPresent(phases::add);
            }
            return null;
        });
        Journal open = promoting();

        // When
        new Recovery(fixture.context(dialer), fixture.journalStore).resume(open);

        // Then
        assertThat(phases).containsExactly(RecoveryPhase.SEALING);
    }

    /** I6: the phase PROMOTING does not prove that the previous decider has armed the candidate. */
    @Test
    void shouldArmACandidateWhosePromotionIsUnderWay() {
        // Given
        RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);
        dialer.instead(s -> {
            if (s.is("r2", "select pg_wal_replay_pause()")) {
                promoted("0/2FFFFF0");
                throw new NodeException(
                        NodeException.Kind.SQL, "55000", "standby promotion is ongoing");
            }
            return null;
        });
        Journal open = promoting();

        // When
        Outcome outcome = new Recovery(fixture.context(dialer), fixture.journalStore).resume(open);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.r2.files).containsEntry("synchronous_standby_names", "ANY 1 (\"r3\")");
        assertThat(dialer.sentTo("r2")).noneMatch(sql -> sql.contains("pg_promote"));
    }

    @Test
    void shouldNotMistakeAPromotionFromAnotherPositionForTheCandidates() {
        // Given
        promoted("0/2000000");
        Journal open = promoting();

        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Open.class,
                        refused ->
                                assertThat(refused.nodes().get("r2"))
                                        .isEqualTo(
                                                "was promoted, but not from the expected WAL position 0/3000000 on"
                                                        + " timeline 1"));
        assertThat(fixture.r2.altered).noneMatch(sql -> sql.contains("synchronous_standby_names"));
    }

    /**
     * The candidate was killed in mid-promotion and wrote more WAL, so whatever follows its last
     * complete record at the fork is its own [T10].
     */
    @Test
    void shouldLetNoStandbyFollowPastThePositionAtWhichTheCandidateWasChosen() {
        // Given
        fixture.r2.received = "0/3000400";
        fixture.r2.replayed = "0/3000400";
        fixture.r3.received = "0/2FFFFF8";
        fixture.r3.replayed = "0/2FFFFF8";
        Journal open = promoting();

        // When
        new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(fixture.r2.standby).isFalse();
        assertThat(fixture.r3.files.get("primary_conninfo")).isEmpty();
    }

    private void promoted(String leftAt) {
        fixture.r2.standby = false;
        fixture.r2.timeline = 2;
        fixture.r2.leftAt = leftAt;
        fixture.r3.received = "0/2FFFFF0";
        fixture.r3.replayed = "0/2FFFFF0";
    }

    private Journal promoting() {
        Journal begun =
                Epochs.begin(fixture.journalStore, "r1", "dead: a test", RecoveryFixture.NOW);
        QuorumRule rule = new QuorumRule(begun.epoch(), "r2", new TreeSet<>(List.of("r3")), 1);
        Fork fork = new Fork(1, Lsn.parse("0/3000000"), Lsn.parse("0/2FFFFF0"));
        Journal chosen =
                fixture.journalStore.write(
                        begun.withCandidate(new Journal.Candidate("r2", rule, fork), Map.of()));
        return fixture.journalStore.write(chosen);
    }
}
