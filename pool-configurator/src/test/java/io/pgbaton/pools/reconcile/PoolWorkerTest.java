package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.AT_1;
import static io.pgbaton.pools.reconcile.PoolFixture.AT_2;
import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static io.pgbaton.pools.reconcile.PoolFixture.still;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.PoolFailed;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.ServerConnection;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that a pool is routed to the topology's primary and nowhere else (I7, I8). */
class PoolWorkerTest {

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgBouncer pgbouncer = fixture.pgbouncer;

    @Test
    void shouldApplyTheFirstTopologyAndReportIt() {
        // When
        fixture.serving();
        // Then
        assertThat(pgbouncer.loaded()).isEqualTo(AT_1);
        soon(() ->
                assertThat(fixture.published(PoolApplied.class))
                        .singleElement()
                        .matches(e -> e.epoch() == 1 && e.target().equals("10.0.0.1:5432")));
    }

    @Test
    void I7_shouldRefuseALowerEpochThanOneThatThisProcessHasSeen() {
        // Given
        fixture.serving();
        fixture.declare(Declarations.of(3, "pg2").build());
        soon(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_2));
        // When
        fixture.declare(Declarations.of(2, "pg1").build());
        // Then
        still(() -> assertThat(pgbouncer.loaded()).isEqualTo(AT_2));
        soon(() -> assertThat(fixture.published(PoolFailed.class)).hasSize(1));
    }

    @Test
    void I7_shouldRefuseALowerEpochThanEtcdHasRecorded() {
        // Given
        fixture.record(5);
        PoolWorker worker = fixture.worker();
        // When
        fixture.declare(Declarations.of(4, "pg1").build());
        // Then
        soon(() -> assertThat(fixture.published(PoolFailed.class)).hasSize(1));
        assertThat(pgbouncer.log()).isEmpty();
        assertThat(worker.status().failure()).contains("lower than epoch 5");
    }

    @Test
    void I7_shouldRefuseALowerEpochThanTheFragmentCarries() {
        // Given
        pgbouncer.edit("; pgbaton cluster=orders epoch=9\n[databases]\norders = host=10.0.0.2\n");
        fixture.worker();
        // When
        fixture.declare(Declarations.of(4, "pg1").suspicion(4, "pg1", 7, Instant.now()).build());
        // Then
        soon(() -> assertThat(fixture.published(PoolFailed.class)).hasSize(1));
        assertThat(pgbouncer.log()).isEmpty();
    }

    @Test
    void I8_shouldCloseRemainingConnectionsToTheOldPrimary() {
        // Given
        fixture.serving();
        ServerConnection stray = new ServerConnection("orders", "10.0.0.1", 5432, true, "0x1");
        ServerConnection other = new ServerConnection("static", "10.0.0.1", 5432, false, "0x2");
        pgbouncer.connect(stray);
        pgbouncer.connect(other);
        // When
        fixture.declare(Declarations.of(2, "pg2").build());
        // Then
        soon(() -> assertThat(pgbouncer.servers()).containsExactly(other));
    }

    @Test
    void shouldReportItsStatus() {
        // When
        PoolStatus status = fixture.serving().status();
        // Then
        assertThat(status.state()).isEqualTo("serving");
        assertThat(status.target()).isEqualTo("10.0.0.1:5432");
        assertThat(status.databases().keySet()).isEqualTo(Set.copyOf(List.of("orders", "bills")));
    }
}
