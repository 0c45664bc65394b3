package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.AT_1;
import static io.pgbaton.pools.reconcile.PoolFixture.AT_2;
import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static io.pgbaton.pools.reconcile.PoolFixture.still;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.PoolDrifted;
import io.pgbaton.events.PoolFailed;
import io.pgbaton.pools.Declarations;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery from outside changes to the pool, and from failures of the pool, the disk and
 * etcd.
 */
class PoolTroubleTest {

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgBouncer pgbouncer = fixture.pgbouncer;

    @Test
    void shouldRepairAFragmentThatWasEdited() {
        // Given
        fixture.serving();
        // When
        pgbouncer.edit(pgbouncer.file().replace("10.0.0.1", "10.6.6.6"));
        pgbouncer.restart();
        // Then
        soon(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_1));
        soon(() ->
                assertThat(fixture.published(PoolDrifted.class))
                        .singleElement()
                        .matches(e -> e.found().contains("10.6.6.6")));
    }

    /**
     * A configurator that is killed during a pause leaves the database paused, without any record
     * of it.
     */
    @Test
    void shouldResumeWhatItFindsPausedWhenItStarts() {
        // Given
        pgbouncer.pauseByHand("bills");
        // When
        fixture.serving();
        // Then
        soon(() -> assertThat(pgbouncer.paused()).isEmpty());
    }

    @Test
    void shouldReportAnUnreachableConsoleOnceAndContinueWhenItIsBack() {
        // Given
        fixture.serving();
        pgbouncer.down(true);
        fixture.declare(Declarations.of(2, "pg2").build());
        still(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_1), Duration.ofMillis(500));
        // When
        pgbouncer.down(false);
        // Then
        soon(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_2));
        soon(() -> assertThat(fixture.published(PoolFailed.class)).hasSize(1));
    }

    @Test
    void shouldKeepClientsQueuedAndRetryWhileTheFragmentCannotBeWritten() {
        // Given
        fixture.serving();
        fixture.declare(Declarations.of(1, "pg1").journal(2, RecoveryPhase.REVOKING).build());
        soon(() -> assertThat(pgbouncer.paused()).hasSize(2));
        pgbouncer.diskFull(true);
        fixture.declare(Declarations.of(2, "pg2").build());
        still(() -> assertThat(pgbouncer.paused()).hasSize(2));
        soon(() ->
                assertThat(fixture.published(PoolFailed.class))
                        .singleElement()
                        .matches(e -> e.reason().contains("make room")));
        // When
        pgbouncer.diskFull(false);
        // Then
        soon(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_2));
        soon(() -> assertThat(pgbouncer.paused()).isEmpty());
    }

    @Test
    void shouldReportThatPgBouncerDoesNotApplyTheFragment() {
        // Given
        fixture.serving();
        pgbouncer.deaf(true);
        // When
        fixture.declare(Declarations.of(2, "pg2").build());
        // Then
        soon(() ->
                assertThat(fixture.published(PoolFailed.class))
                        .singleElement()
                        .matches(e -> e.reason().contains("%include")));
    }

    @Test
    void shouldRerouteWhileEtcdIsDownAndRecordItLater() {
        // Given
        fixture.serving();
        fixture.storeAway(true);
        fixture.declare(Declarations.of(2, "pg2").build());
        soon(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_2));
        soon(() -> assertThat(fixture.published(PoolApplied.class)).hasSize(2));
        // When
        fixture.storeAway(false);
        // Then
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        soon(() -> assertThat(fixture.published(PoolApplied.class)).hasSize(2));
    }
}
