package io.pgbaton.pools.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.PoolUse;
import io.pgbaton.pools.domain.ServerConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which commands wait for PgBouncer's server logins, and for how long. */
class ServerLoginsTest {
    private static final PoolUse LOGGING_IN = new PoolUse("orders", 1, 2, 0, 1);
    private static final PoolUse BUSY = new PoolUse("orders", 0, 3, 0, 0);
    private static final PoolUse IDLE = new PoolUse("orders", 0, 0, 3, 0);
    private static final PoolDeclaration UNCHECKED = Declarations.of(1, "pg1").build();
    private static final PoolDeclaration CHECKED = checked(1, "10.0.0.1 5432", 1);
    private static final PoolDeclaration RESTARTED = checked(2, "10.0.0.1 5432", 1);
    private static final PoolDeclaration SWITCHOVER =
            Declarations.of(1, "pg1").switchover(2).build();
    private static final String RELOAD = "reload 10.0.0.1";
    private static final String PAUSE = "pause [orders, bills]";

    @AutoClose private final PoolFixture fixture = new PoolFixture();
    private final MemoryPgBouncer pgbouncer = fixture.pgbouncer;
    private Instant now = Instant.EPOCH;
    private PgBouncerReconciler reconciler = fixture.reconciler(() -> now);
    private boolean queued;

    @BeforeEach
    void route() throws Exception {
        assertThat(run(UNCHECKED, BUSY, 100)).containsExactly(RELOAD);
    }

    @Test
    void shouldAddAndRemoveTheCheckOnlyAfterTheLoginsHaveEnded() throws Exception {
        for (PoolDeclaration next : List.of(CHECKED, RESTARTED, UNCHECKED)) {
            assertThat(run(next, LOGGING_IN, 3000)).isEmpty();
            assertThat(run(next, BUSY, 900)).isEmpty();
            assertThat(reconciler.hasDeferredCommand()).isTrue();
            assertThat(run(next, BUSY, 5000)).containsExactly(RELOAD);
            assertThat(reconciler.hasDeferredCommand()).isFalse();
        }
    }

    @Test
    void shouldReloadOnceForChangesInQuickSuccession() throws Exception {
        assertThat(run(CHECKED, IDLE, 800)).isEmpty();
        assertThat(run(RESTARTED, IDLE, 800)).isEmpty();
        assertThat(run(RESTARTED, IDLE, 5000)).containsExactly(RELOAD);
    }

    @Test
    void shouldIgnoreTheLoginsOfOtherDatabases() throws Exception {
        assertThat(run(CHECKED, new PoolUse("other", 1, 0, 0, 1), 1100)).containsExactly(RELOAD);
    }

    @Test
    void shouldReloadBetweenTwoLoginsIfThePoolNeverBecomesStable() throws Exception {
        assertThat(run(CHECKED, LOGGING_IN, 11_000)).isEmpty();
        assertThat(run(CHECKED, BUSY, 100)).containsExactly(RELOAD);
    }

    @Test
    void shouldWaitForAFrozenConfiguratorOnlyUntilTheDeadline() throws Exception {
        try (Closeable frozen = pgbouncer.fragment().tryLockRenewal()) {
            assertThat(frozen).isNotNull();
            assertThat(run(CHECKED, BUSY, 15_000)).isEmpty();
            assertThat(run(CHECKED, LOGGING_IN, 100)).containsExactly(RELOAD);
        }
    }

    @Test
    void shouldWaitAgainAfterAnotherConfiguratorsCommand() throws Exception {
        assertThat(run(CHECKED, BUSY, 900)).isEmpty();
        pgbouncer.connect(new ServerConnection("orders", "10.0.0.1", 5432, true, ""));
        assertThat(run(CHECKED, BUSY, 900)).isEmpty();
        assertThat(run(CHECKED, BUSY, 200)).containsExactly(RELOAD);
    }

    @Test
    void shouldCompleteTheReloadOfAConfiguratorThatStopped() throws Exception {
        run(CHECKED, BUSY, 2000);
        assertThat(run(UNCHECKED, BUSY, 100)).isEmpty();
        reconciler = fixture.reconciler(() -> now);
        assertThat(run(UNCHECKED, BUSY, 5000)).containsExactly(RELOAD);
    }

    @Test
    void shouldNotReconnectDuringTheLoginsThatAReloadCauses() throws Exception {
        reconciler = fixture.reconciler(() -> now);
        assertThat(run(CHECKED, IDLE, 1100)).containsExactly(RELOAD);
        assertThat(run(CHECKED, LOGGING_IN, 3000)).isEmpty();
        assertThat(run(CHECKED, BUSY, 5000)).containsExactly("reconnect orders");
    }

    @Test
    void shouldReloadImmediatelyForAnotherSocketTimelineOrHost() throws Exception {
        run(CHECKED, BUSY, 2000);
        assertThat(run(checked(2, "10.9.9.9 5432", 1), LOGGING_IN, 100)).containsExactly(RELOAD);
        assertThat(run(checked(3, "10.9.9.9 5432", 2), LOGGING_IN, 100)).containsExactly(RELOAD);
        assertThat(run(Declarations.of(2, "pg2").build(), LOGGING_IN, 100))
                .containsExactly("reload 10.0.0.2");
    }

    @Test
    void shouldPauseForASwitchoverWhenTheLoginHasEnded() throws Exception {
        assertThat(run(SWITCHOVER, LOGGING_IN, 200)).isEmpty();
        assertThat(run(SWITCHOVER, BUSY, 100)).containsExactly(PAUSE);
    }

    @Test
    void shouldPauseForASwitchoverIfTheLoginsDoNotEnd() throws Exception {
        assertThat(run(SWITCHOVER, LOGGING_IN, 500)).isEmpty();
        assertThat(run(SWITCHOVER, LOGGING_IN, 100)).containsExactly(PAUSE);
    }

    @Test
    void shouldNotPauseForASwitchoverThatWasAborted() throws Exception {
        assertThat(run(SWITCHOVER, LOGGING_IN, 200)).isEmpty();
        assertThat(run(UNCHECKED, BUSY, 2000)).isEmpty();
    }

    @Test
    void shouldPauseForAFailoverImmediately() throws Exception {
        PoolDeclaration failover =
                Declarations.of(1, "pg1").journal(2, RecoveryPhase.REVOKING).build();
        assertThat(run(failover, LOGGING_IN, 100)).containsExactly(PAUSE);
    }

    /** Runs the reconciler every 100 ms of the test's clock, and returns its console commands. */
    private List<String> run(PoolDeclaration declared, PoolUse use, int millis)
            throws ConsoleFailure, IOException {
        pgbouncer.pools(use);
        int logged = pgbouncer.log().size();
        boolean queue = declared.pauseReason() != null;
        for (int elapsed = 0; elapsed < millis; elapsed += 100) {
            reconciler.run(declared, queue, queue && !queued, Epoch.NONE, () -> false);
            queued = queue;
            now = now.plusMillis(100);
        }
        return pgbouncer.log().stream()
                .skip(logged)
                .filter(line -> !line.startsWith("write"))
                .toList();
    }

    private static PoolDeclaration checked(long started, String socket, int timeline) {
        return UNCHECKED.withIdentityCheck(
                new PrimaryCheck(new ServerInstance(started, socket, "", ""), timeline, true));
    }
}
