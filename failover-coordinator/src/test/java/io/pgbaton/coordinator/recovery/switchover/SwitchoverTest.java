package io.pgbaton.coordinator.recovery.switchover;

import static io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture.NEXT;
import static io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture.why;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PausedPool;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import io.pgbaton.events.RecoveryCompleted;
import org.junit.jupiter.api.Test;

/** Tests a successful switchover from r1 to r2, and failures before r1 is fenced. */
class SwitchoverTest {

    private final SwitchoverFixture fixture = new SwitchoverFixture();

    @Test
    void shouldPromoteTheRequestedNodeAndLeaveTheOldPrimaryFenced() {
        // Given
        fixture.poolsPause();

        // When
        Outcome outcome = fixture.beginWithoutDeadline();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.sealed().primary()).isEqualTo("r2");
        assertThat(fixture.sealed().epoch()).isEqualTo(NEXT);
        assertThat(fixture.r2.standby).isFalse();
        assertThat(fixture.r1.fenced()).isTrue();
        assertThat(fixture.r3.files.get("primary_conninfo")).contains("r2.invalid");
        assertThat(fixture.published()).hasAtLeastOneElementOfType(RecoveryCompleted.class);
        assertThat(fixture.journalStore.requests().switchover().orElseThrow().state())
                .isEqualTo(SwitchoverRequest.State.RUNNING);
        assertThat(fixture.journalStore.requests().hold()).isEmpty();
    }

    @Test
    void shouldNotMistakeAnotherEpochsPauseForThisOne() {
        // Given
        fixture.store.put(
                Key.pause("orders", "rw"), new PausedPool(Epoch.FIRST, "c1", RecoveryFixture.NOW));

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("did not pause");
    }

    /**
     * T12: a session that was idle during the last reload would load the setting with its next
     * command.
     */
    @Test
    void shouldNotWriteTheReadOnlySettingBeforeThePoolsArePaused() {
        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("did not pause");
        assertThat(fixture.r1.node.altered)
                .anyMatch(statement -> statement.contains("pgbaton_fenced"))
                .noneMatch(statement -> statement.contains("read_only = 'on'"));
    }

    /** A long transaction is detected before the pools pause, so that no client has to wait. */
    @Test
    void shouldNotBeginWhenATransactionDoesNotEnd() {
        // Given
        fixture.poolsPause();
        fixture.r1.transactionEnds = false;

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("is still running: pid 42, user app");
        assertThat(fixture.journalStore.epochs()).noneMatch(record -> record.epoch().equals(NEXT));
    }

    @Test
    void shouldNotBeginWhenTheOldPrimaryDoesNotAnswer() {
        // Given
        fixture.poolsPause();
        fixture.r1.answers = false;

        // When
        Outcome outcome = fixture.begin();

        // Then
        assertThat(why(outcome)).contains("refused");
        assertThat(fixture.journalStore.epochs()).noneMatch(record -> record.epoch().equals(NEXT));
    }
}
