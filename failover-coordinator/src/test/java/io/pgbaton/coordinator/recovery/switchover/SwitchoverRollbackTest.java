package io.pgbaton.coordinator.recovery.switchover;

import static io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture.why;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.recovery.Outcome;
import org.junit.jupiter.api.Test;

/**
 * Tests I9: a switchover whose step misses its deadline is rolled back, and r1 is the primary
 * again.
 */
class SwitchoverRollbackTest {

    private final SwitchoverFixture fixture = new SwitchoverFixture();

    @Test
    void shouldRollBackWhenAPoolDoesNotPause() {
        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome))
                .contains(
                        "pool rw did not pause in time",
                        "running: pid 42",
                        "--drain-timeout",
                        "--terminate");
        fixture.assertTakenBack();
    }

    @Test
    void shouldRollBackWhenATransactionBeginsMeanwhileAndDoesNotEnd() {
        // Given
        fixture.r1.transactionBeginsMeanwhile = true;
        fixture.poolsPause();

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome))
                .contains("is still running: pid 42, user app", "--drain-timeout", "--terminate");
        fixture.assertTakenBack();
    }

    @Test
    void shouldRollBackWhenAWalsenderDoesNotLoadTheFence() {
        // Given
        fixture.poolsPause();
        fixture.r1.walsendersFenced = false;

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("not every walsender");
        fixture.assertTakenBack();
    }

    @Test
    void shouldRollBackWhenTheCandidateDoesNotFlushAll() {
        // Given
        fixture.poolsPause();
        fixture.r1.candidateFlushes = false;

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("r2 has not flushed WAL up to");
        fixture.assertTakenBack();
    }

    @Test
    void shouldRollBackWhenClientSessionsDoNotEnd() {
        // Given
        fixture.poolsPause();
        fixture.r1.clientsEnd = false;

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("client sessions on r1 did not exit");
        fixture.assertTakenBack();
    }

    /** H6: r2 lacks WAL that r1 had flushed, whatever pg_stat_replication reported earlier. */
    @Test
    void shouldRollBackWhenTheCandidateHasLessWalThanTheOldPrimary() {
        // Given
        fixture.poolsPause();
        fixture.r1.node.replayed = "0/4000000";

        // When
        Outcome outcome = fixture.beginWithoutDeadline();

        // Then
        assertThat(why(outcome)).contains("but the old primary had flushed up to");
        fixture.assertTakenBack();
    }

    @Test
    void shouldRollBackWhenAnotherStandbyHasMoreWal() {
        // Given
        fixture.poolsPause();
        fixture.r3.received = "0/4000000";
        fixture.r3.replayed = "0/4000000";

        // When
        Outcome outcome = fixture.beginWithoutDeadline();

        // Then
        assertThat(why(outcome)).contains("is behind r3");
        fixture.assertTakenBack();
    }
}
