package io.pgbaton.pools.reconcile;

import static io.pgbaton.pools.reconcile.PoolFixture.soon;
import static io.pgbaton.pools.reconcile.PoolFixture.still;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.PoolFailed;
import io.pgbaton.events.PoolPaused;
import io.pgbaton.pools.domain.PauseReason;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.PoolState;
import io.pgbaton.pools.domain.Target;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the rerouting of a pgpool, which cannot queue its clients. */
class PgpoolReconcilerTest {

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgpool pgpool = new MemoryPgpool();

    @Test
    void shouldNotChangeAPgpoolThatReachesThePrimary() {
        // When
        serving(fixture.pgpool(pgpool, epoch -> true));

        // Then
        still(() -> assertThat(pgpool.orders()).isEmpty());
    }

    @Test
    void shouldRouteToTheNewPrimaryAndReattachTheStandby() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> true));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        soon(() -> assertThat(pgpool.used()).containsExactlyInAnyOrder(1, 2, 3));
        assertThat(pgpool.orders()).containsExactly("lead 2", "attach 1", "attach 3");
        soon(() ->
                assertThat(fixture.published(PoolApplied.class))
                        .extracting(PoolApplied::target)
                        .containsExactly("10.0.0.1:5432", "10.0.0.2:5432"));
    }

    @Test
    void I16_shouldDetachAnUnidentifiedServerUntilThePrimaryAnswersAgain() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> true));
        fixture.declare(
                declaration(1, "pg1", 1, null).withIdentityCheck(new PrimaryCheck(null, 1, true)));

        // When
        pgpool.foreign(true);

        // Then
        soon(() -> assertThat(fixture.published(PoolFailed.class)).isNotEmpty());
        assertThat(pgpool.used()).doesNotContain(1);
        pgpool.foreign(false);
        soon(() -> assertThat(pgpool.leadsToThePrimary()).isTrue());
    }

    @Test
    void shouldSendNoCommandWhileARecoveryIsOpen() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> true));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(1, "pg1", 1, new PauseReason.Recovering(new Epoch(2), false)));

        // Then
        still(() -> assertThat(pgpool.orders()).isEmpty());
        assertThat(fixture.published(PoolPaused.class)).isEmpty();
    }

    /** A duplicate command would close the sessions of clients that have just reconnected. */
    @Test
    void shouldSendNoCommandIfAnotherConfiguratorDoes() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> false));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        still(() -> assertThat(pgpool.orders()).isEmpty());
        assertThat(fixture.recorded()).isEqualTo(new Epoch(1));
        pgpool.found(Set.of(1, 2, 3), 2);
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
    }

    @Test
    void shouldLeaveAMemberOfAWatchdogToTheConfiguratorOfItsLeader() {
        // Given: a fixed clock, so the time allowed for the leader's configurator never expires
        pgpool.follows(true);
        serving(fixture.pgpool(pgpool, epoch -> true, InstantSource.fixed(Instant.EPOCH)));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        still(() -> assertThat(pgpool.orders()).isEmpty());
        assertThat(fixture.recorded()).isEqualTo(new Epoch(1));
        pgpool.found(Set.of(2), 2);
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        still(() -> assertThat(pgpool.orders()).isEmpty());
    }

    @Test
    void shouldRerouteAWatchdogMemberWhoseLeaderReceivesNoCommand() {
        // Given
        pgpool.follows(true);
        serving(fixture.pgpool(pgpool, epoch -> true));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        still(() -> assertThat(pgpool.orders()).containsExactly("lead 2"));
    }

    @Test
    void shouldReattachStandbysOnceItsMemberIsTheWatchdogLeader() {
        // Given
        pgpool.follows(true);
        pgpool.found(Set.of(1), 1);
        serving(fixture.pgpool(pgpool, epoch -> true));
        still(() -> assertThat(pgpool.orders()).isEmpty());

        // When
        pgpool.follows(false);

        // Then
        soon(() -> assertThat(pgpool.orders()).containsExactly("attach 2", "attach 3"));
    }

    @Test
    void shouldServeClientsAndReportOnceIfOnlyPcpRefuses() {
        // Given
        pgpool.deaf(true);

        // When
        PoolWorker worker = serving(fixture.pgpool(pgpool, epoch -> true));

        // Then
        soon(() ->
                assertThat(fixture.published(PoolFailed.class))
                        .extracting(PoolFailed::reason)
                        .containsExactly("does not take the password"));
        assertThat(worker.state()).isEqualTo(new PoolState.Serving(new Epoch(1)));
        pgpool.deaf(false);
        soon(() -> assertThat(worker.status().failure()).isNull());
        assertThat(fixture.published(PoolFailed.class)).hasSize(1);
    }

    @Test
    void shouldServeClientsIfOnlyItsOwnSessionsAreRefused() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> true));
        pgpool.closed(true);

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(2)));
        soon(() -> assertThat(pgpool.used()).containsExactlyInAnyOrder(1, 2, 3));
        soon(() ->
                assertThat(fixture.published(PoolFailed.class))
                        .extracting(PoolFailed::reason)
                        .containsExactly("no session"));
    }

    @Test
    void shouldKeepAManualDetachAcrossPrimaryChangesUntilAnOperatorReattaches() {
        // Given
        serving(fixture.pgpool(pgpool, epoch -> true));
        pgpool.detach(3);
        soon(() -> assertThat(fixture.maintenance.names()).containsExactly("pg3"));

        // When
        pgpool.promote(2);
        fixture.declare(declaration(2, "pg2", 2, null));

        // Then
        soon(() -> assertThat(pgpool.used()).containsExactlyInAnyOrder(1, 2));
        still(() -> assertThat(pgpool.used()).containsExactlyInAnyOrder(1, 2));
        pgpool.found(Set.of(1, 2, 3), 2);
        soon(() -> assertThat(fixture.maintenance.names()).isEmpty());
    }

    private PoolWorker serving(PoolWorker worker) {
        fixture.declare(declaration(1, "pg1", 1, null));
        soon(() -> assertThat(fixture.recorded()).isEqualTo(new Epoch(1)));
        return worker;
    }

    private static PoolDeclaration declaration(
            long epoch, String node, int timeline, @Nullable PauseReason pauseReason) {
        String host = "10.0.0." + node.charAt(2);
        return new PoolDeclaration(
                new Target(new Epoch(epoch), node, host, 5432), pauseReason, timeline);
    }
}
