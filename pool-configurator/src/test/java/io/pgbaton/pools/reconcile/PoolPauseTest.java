package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.AT_1;
import static io.pgbaton.pools.reconcile.PoolFixture.AT_2;
import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static io.pgbaton.pools.reconcile.PoolFixture.still;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.events.PoolDrifted;
import io.pgbaton.events.PoolPaused;
import io.pgbaton.events.PoolResumed;
import io.pgbaton.pools.Declarations;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests that clients are queued during a suspicion, a failover and a switchover, and no longer than
 * that.
 */
class PoolPauseTest {

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgBouncer pgbouncer = fixture.pgbouncer;

    /** A pool whose pause does not end by itself, even if the test runs slowly. */
    @AutoClose private final PoolFixture unbounded = new PoolFixture(Duration.ofHours(1));

    @Test
    void shouldPauseAtSuspicionAndResumeWhenItClears() {
        // Given
        unbounded.serving();
        // When
        unbounded.declare(Declarations.of(1, "pg1").suspicion(1, "pg1", 7, Instant.now()).build());
        soon(() -> assertThat(unbounded.pgbouncer.paused()).isEqualTo(Set.of("orders", "bills")));
        unbounded.declare(Declarations.of(1, "pg1").build());
        // Then
        soon(() -> assertThat(unbounded.pgbouncer.paused()).isEmpty());
        soon(() -> assertThat(unbounded.published(PoolPaused.class)).hasSize(1));
        soon(() -> assertThat(unbounded.published(PoolResumed.class)).hasSize(1));
    }

    @Test
    void shouldResumeAfterTheBoundThoughTheSuspicionPersistsAndNotPauseAgain() {
        // Given
        fixture.serving();
        // When
        fixture.declare(Declarations.of(1, "pg1").suspicion(1, "pg1", 7, Instant.now()).build());
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
        // Then
        soon(() -> assertThat(pgbouncer.paused()).isEmpty());
        still(() -> assertThat(pgbouncer.paused()).isEmpty());
        soon(() -> assertThat(fixture.published(PoolPaused.class)).hasSize(1));
    }

    @Test
    void shouldStayPausedWhileAJournalIsOpenAndRerouteWhenTheEpochIsSealed() {
        // Given
        fixture.serving();
        fixture.declare(Declarations.of(1, "pg1").suspicion(1, "pg1", 7, Instant.now()).build());
        fixture.declare(
                Declarations.of(1, "pg1")
                        .suspicion(1, "pg1", 7, Instant.now())
                        .journal(2, RecoveryPhase.REVOKING)
                        .build());
        still(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_1), Duration.ofMillis(900));
        assertThat(pgbouncer.paused()).hasSize(2);
        // When
        fixture.declare(Declarations.of(2, "pg2").journal(2, RecoveryPhase.SEALING).build());
        // Then
        soon(() -> assertThat(pgbouncer.paused()).isEmpty());
        assertThat(pgbouncer.loaded()).isEqualTo(AT_2);
        assertThat(pgbouncer.log()).doesNotContain("resume orders at 10.0.0.1");
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        assertThat(fixture.published(PoolResumed.class)).isEmpty();
    }

    @Test
    void shouldPauseAgainAfterPgBouncerRestarts() {
        // Given
        fixture.serving();
        fixture.declare(Declarations.of(1, "pg1").journal(2, RecoveryPhase.REVOKING).build());
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
        soon(() -> assertThat(fixture.published(PoolPaused.class)).hasSize(1));
        // When
        pgbouncer.restart();
        // Then
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
    }

    /** The other configurator has learned of the switchover before this one. */
    @Test
    void shouldNotResumeClientsThatAnotherConfiguratorPaused() {
        // Given
        PoolWorker worker = fixture.serving();
        pgbouncer.pauseByHand("orders");
        pgbouncer.pauseByHand("bills");
        // When
        worker.wake();
        still(() -> assertThat(pgbouncer.paused()).hasSize(2), Duration.ofMillis(100));
        fixture.declare(Declarations.of(1, "pg1").switchover(2).build());
        // Then
        soon(() -> assertThat(fixture.quiet).containsExactly(new Epoch(2)));
        assertThat(pgbouncer.paused()).hasSize(2);
        assertThat(fixture.published(PoolDrifted.class)).isEmpty();
    }

    @Test
    void shouldConfirmThePauseToASwitchoverOnlyWhenNoTransactionRuns() {
        // Given
        fixture.serving();
        pgbouncer.inTransaction(true);
        fixture.declare(Declarations.of(1, "pg1").switchover(2).build());
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
        still(() -> assertThat(fixture.quiet).isEmpty());
        // When
        pgbouncer.inTransaction(false);
        // Then
        soon(() -> assertThat(fixture.quiet).containsExactly(new Epoch(2)));
        still(() -> assertThat(fixture.quiet).hasSize(1));
    }

    @Test
    void shouldNotConfirmAPauseThatNoDeciderWaitsFor() {
        // Given
        fixture.serving();
        // When
        fixture.declare(Declarations.of(1, "pg1").journal(2, RecoveryPhase.REVOKING).build());
        // Then
        soon(() -> assertThat(fixture.published(PoolPaused.class)).hasSize(1));
        assertThat(fixture.quiet).isEmpty();
    }

    @Test
    void shouldResumeClientsWhenASwitchoverIsRolledBack() {
        // Given
        fixture.serving();
        pgbouncer.inTransaction(true);
        fixture.declare(Declarations.of(1, "pg1").switchover(2).build());
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
        // When
        fixture.declare(Declarations.of(2, "pg1").build());
        // Then
        soon(() -> assertThat(pgbouncer.paused()).isEmpty());
        assertThat(pgbouncer.loaded()).isEqualTo(AT_1);
    }

    @Test
    void shouldResumeClientsWhenTheWorkerStopsDuringASuspicion() {
        // Given
        PoolWorker worker = unbounded.serving();
        unbounded.declare(Declarations.of(1, "pg1").suspicion(1, "pg1", 7, Instant.now()).build());
        soon(() -> assertThat(worker.status().settled()).isTrue());
        soon(() -> assertThat(unbounded.pgbouncer.paused()).hasSize(2));
        // When
        worker.close();
        // Then
        assertThat(unbounded.pgbouncer.paused()).isEmpty();
    }
}
