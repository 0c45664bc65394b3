package io.pgbaton.coordinator.recovery.switchover;

import static io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture.NEXT;
import static io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture.why;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.recovery.FakeNodes;
import io.pgbaton.coordinator.recovery.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests a switchover that loses its decider, its old primary or its candidate (I10, I14). */
class SwitchoverResumeTest {

    private final SwitchoverFixture fixture = new SwitchoverFixture();

    /** The old primary may be fenced, so the recovery must not simply stop (I14). */
    @Test
    void shouldContinueAsARecoveryWhenTheOldPrimaryIsLostMidway() {
        // Given
        fixture.journalStore.write(fixture.journal().withPhase(RecoveryPhase.REVOKING));
        fixture.r1.answers = false;

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.sealed().primary()).isIn("r2", "r3");
        assertThat(fixture.sealed().epoch()).isEqualTo(NEXT);
    }

    /**
     * After the candidate was chosen, a failure does not roll the switchover back, even if the old
     * primary responds.
     */
    @Test
    void shouldNotRollBackOnceTheCandidateWasChosen() {
        // Given
        fixture.poolsPause();
        fixture.r1.standbysPromote = false;

        // When
        Outcome outcome = fixture.beginWithoutDeadline();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        Journal open = fixture.journalStore.openJournal().orElseThrow();
        assertThat(open.phase()).isEqualTo(RecoveryPhase.PROMOTING);
        assertThat(fixture.r1.fenced()).isTrue();
    }

    @Test
    void shouldReadoptTheOldPrimaryWhenTheDeciderWasLostAfterTheFence() {
        // Given
        Journal revoking = fixture.journal().withPhase(RecoveryPhase.REVOKING);
        fixture.journalStore.write(revoking);
        fixture.r1.node.files.put("synchronous_standby_names", "ANY 1 (\"pgbaton_fenced_2\")");
        fixture.r1.node.files.put("default_transaction_read_only", "on");

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(why(outcome)).contains("the active coordinator failed or lost its lease");
        fixture.assertTakenBack();
    }

    /** Once a re-adoption has begun, no other node is promoted in that epoch. */
    @Test
    void shouldStayWithAnUnfencedOldPrimaryThatIsNotYetAcknowledged() {
        // Given
        fixture.journalStore.write(fixture.journal().withPhase(RecoveryPhase.REVOKING));
        fixture.r1.markerAcknowledged = false;

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.journalStore.openJournal())
                .hasValueSatisfying(
                        open -> assertThat(open.phase()).isEqualTo(RecoveryPhase.READOPTING));
        assertThat(fixture.r2.standby && fixture.r3.standby).isTrue();
        assertThat(fixture.r1.fenced()).isFalse();

        // When
        fixture.r1.markerAcknowledged = true;
        fixture.resume();

        // Then
        fixture.assertTakenBack();
    }

    /**
     * The old primary accepts writes again before its standbys are revoked, so the WAL that they
     * receive meanwhile is valid.
     */
    @Test
    void shouldRepointStandbysThatAreAheadOfTheOldPrimarysLastReadPosition() {
        // Given
        fixture.journalStore.write(fixture.journal().withPhase(RecoveryPhase.REVOKING));
        fixture.r1.writesOnTo = "0/3000500";
        for (FakeNodes.Node standby : List.of(fixture.r2, fixture.r3)) {
            standby.received = "0/3000500";
            standby.replayed = "0/3000500";
        }

        // When
        fixture.resume();

        // Then
        fixture.assertTakenBack();
        assertThat(List.of(fixture.r2, fixture.r3))
                .allSatisfy(standby ->
                        assertThat(standby.files.get("primary_conninfo")).contains("host='r1."));
    }

    /**
     * The fence may already be in the old primary's configuration file, and would be loaded at its
     * next start.
     */
    @Test
    void shouldReadoptTheOldPrimaryWhenTheDeciderWasLostWhilePreparing() {
        // Given
        fixture.journal();
        fixture.r1.node.files.put("synchronous_standby_names", "ANY 1 (\"pgbaton_fenced_2\")");

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(why(outcome)).contains("the active coordinator failed or lost its lease");
        fixture.assertTakenBack();
    }

    @Test
    void shouldContinueAsARecoveryWhenTheOldPrimaryIsLostWhilePreparing() {
        // Given
        fixture.journal();
        fixture.r1.answers = false;

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.sealed().primary()).isIn("r2", "r3");
    }

    /**
     * With n = 0, the old primary may still serve clients while the decider cannot reach it, and
     * only it has their commits.
     */
    @Test
    void shouldWaitForAnOldPrimaryThatAcknowledgesAlone() {
        // Given
        fixture.journal();
        Topology whole = fixture.sealed();
        QuorumRule alone = new QuorumRule(whole.epoch(), "r1", whole.rule().voters(), 0);
        fixture.store.put(
                Key.topology("orders"),
                new Topology(
                        whole.epoch(),
                        "r1",
                        alone,
                        null,
                        whole.timeline(),
                        whole.since(),
                        whole.why()));
        fixture.r1.answers = false;

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.r2.standby && fixture.r3.standby).isTrue();
    }

    @Test
    void shouldLetTheNextDeciderCompleteASwitchoverPastThePointOfNoReturn() {
        // Given
        fixture.poolsPause();
        Journal.Candidate candidate =
                new Journal.Candidate(
                        "r2",
                        new QuorumRule(NEXT, "r2", new TreeSet<>(List.of("r3")), 1),
                        new Fork(1, Lsn.parse("0/3000000"), null));
        fixture.journalStore.write(
                fixture.journalStore
                        .write(fixture.journal().withPhase(RecoveryPhase.REVOKING))
                        .withCandidate(candidate, Map.of()));

        // When
        Outcome outcome = fixture.resume();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.sealed().primary()).isEqualTo("r2");
        assertThat(fixture.sealed().epoch()).isEqualTo(NEXT);
    }
}
