package io.pgbaton.pools.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.events.PoolDrifted;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.PoolDeclaration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a database that an operator has paused is handled by a configurator that checks every
 * 300 ms.
 */
class ManualPausesTest {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final PoolDeclaration AT_1 = Declarations.of(1, "pg1").build();

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private Instant now = Instant.parse("2026-12-22T10:00:00Z");
    private PgBouncerReconciler reconciler;

    @BeforeEach
    void serve() throws Exception {
        reconciler = fixture.reconciler(() -> now);
        look(AT_1, false, 1);
    }

    @Test
    void shouldKeepAManualPauseEvenWhenThePrimaryChanges() throws Exception {
        // Given
        fixture.pgbouncer.pauseByHand("bills");
        look(AT_1, false, 20);

        // When
        look(Declarations.of(1, "pg1").switchover(2).build(), true, 3);
        look(Declarations.of(2, "pg2").build(), false, 50);

        // Then
        assertThat(fixture.pgbouncer.paused()).containsExactly("bills");
        assertThat(fixture.pgbouncer.loaded()).isEqualTo(PoolFixture.AT_2);
        PoolFixture.soon(() -> assertThat(fixture.published(PoolDrifted.class)).hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAManualPauseThatOnlyAnotherConfiguratorHasRecorded(boolean switchover)
            throws Exception {
        // Given
        fixture.pgbouncer.pauseByHand("bills");
        look(AT_1, false, 2);
        fixture.maintenance.replace(Set.of("bills"));

        // When
        if (switchover) {
            look(Declarations.of(1, "pg1").switchover(2).build(), true, 3);
        }
        look(Declarations.of(2, "pg2").build(), false, 3);

        // Then
        assertThat(fixture.pgbouncer.paused()).containsExactly("bills");
        assertThat(fixture.pgbouncer.loaded()).isEqualTo(PoolFixture.AT_2);
    }

    @Test
    void shouldManageADatabaseNormallyOnceAnOperatorHasResumedIt() throws Exception {
        // Given
        fixture.pgbouncer.pauseByHand("bills");
        look(AT_1, false, 20);
        fixture.pgbouncer.console().resume("bills");
        look(AT_1, false, 1);

        // When
        look(Declarations.of(1, "pg1").switchover(2).build(), true, 3);
        look(Declarations.of(2, "pg2").build(), false, 3);

        // Then
        assertThat(fixture.maintenance.names()).isEmpty();
        assertThat(fixture.pgbouncer.paused()).isEmpty();
    }

    /** Another configurator may keep its pause a little longer, and be killed before it resumes. */
    @Test
    void shouldResumeWhatAnotherConfiguratorLeavesBehindAfterAPause() throws Exception {
        // Given
        look(Declarations.of(1, "pg1").switchover(2).build(), true, 3);
        look(AT_1, false, 1);

        // When
        fixture.pgbouncer.pauseByHand("bills");
        look(AT_1, false, 3);

        // Then
        assertThat(fixture.pgbouncer.paused()).isEmpty();
    }

    @Test
    void shouldRememberManualPausesAfterARestart() throws Exception {
        // Given
        fixture.pgbouncer.pauseByHand("bills");
        fixture.maintenance.replace(Set.of("bills"));

        // When
        reconciler = fixture.reconciler(() -> now);
        look(AT_1, false, 50);

        // Then
        assertThat(fixture.pgbouncer.paused()).containsExactly("bills");
    }

    private void look(PoolDeclaration declared, boolean queue, int times)
            throws ConsoleFailure, IOException {
        for (int i = 0; i < times; i++) {
            reconciler.run(declared, queue, queue && i == 0, Epoch.NONE, () -> false);
            now = now.plus(POLL_INTERVAL);
        }
    }
}
